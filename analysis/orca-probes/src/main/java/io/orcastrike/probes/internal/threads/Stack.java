package io.orcastrike.probes.internal.threads;

import io.orcastrike.probes.internal.profile.Activity;
import io.orcastrike.probes.internal.profile.Site;
import io.orcastrike.result.Profile.Frame;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** A thread's stack, innermost frame first. */
record Stack(List<ClassifiedFrame> calls) {
  private static final int MAX_FOLDED = 64;

  boolean has(Role role) {
    return first(role).isPresent();
  }

  Optional<ClassifiedFrame> first(Role role) {
    return calls.stream().filter(call -> call.is(role)).findFirst();
  }

  boolean topIs(Role role) {
    return !calls.isEmpty() && calls.getFirst().is(role);
  }

  /** Returns the innermost frames, as far as they are the JDK's. */
  Stack insideJdk() {
    return new Stack(calls.stream().takeWhile(call -> call.is(Role.JDK)).toList());
  }

  /** Returns the frames that the application has called, up to the server's at most. */
  Stack insideLibraries() {
    return new Stack(
        calls.stream()
            .takeWhile(call -> !call.isApplication() && !call.is(Role.DISPATCHER))
            .toList());
  }

  /** Leaves out a transaction that is just beginning, up to the code that asked for it. */
  Stack outsideNewTransaction() {
    return new Stack(
        outside(call -> call.is(Role.BEGINS_TRANSACTION)).calls.stream()
            .dropWhile(
                call -> !call.isApplication() && (call.is(Role.JDK) || call.is(Role.LIBRARY)))
            .toList());
  }

  /** Leaves out how it gets a connection, which may be through a data source of the application. */
  Stack outsideDataSource() {
    return outside(call -> call.frame().method().equals("getConnection"));
  }

  /** Leaves out what a logger has called, which may be an appender of the application. */
  Stack outsideLogger() {
    return outside(call -> call.is(Role.LOGGER));
  }

  private Stack outside(Predicate<ClassifiedFrame> outermost) {
    return new Stack(calls.reversed().stream().takeWhile(outermost.negate()).toList().reversed());
  }

  /** Returns the application's frames, without filters and aspects that only pass a request on. */
  List<ClassifiedFrame> ownCalls() {
    List<ClassifiedFrame> own = new ArrayList<>();
    int insideAspect = -1;
    for (int at = 0; at < calls.size(); at++) {
      ClassifiedFrame call = calls.get(at);
      if (call.isApplication()) {
        if (at == 0 || !calls.get(at - 1).is(Role.PROCEED)) {
          own.add(call);
        }
      } else if (call.is(Role.CHAIN) || (call.is(Role.DISPATCHER) && !own.isEmpty())) {
        break;
      } else if (call.is(Role.JOIN_POINT)) {
        insideAspect = own.size();
      } else if (call.is(Role.ADVICE) && insideAspect >= 0) {
        own.subList(insideAspect, own.size()).clear();
        insideAspect = -1;
      }
    }
    return own;
  }

  /** Returns the application's innermost method without line and caller, or else the library. */
  Site method() {
    return ownCalls().stream()
        .findFirst()
        .map(
            call -> {
              Frame frame = new Frame(call.frame().type(), call.frame().method(), 0, true);
              return new Site(call.name(), frame.label());
            })
        .orElseGet(this::library);
  }

  /**
   * Returns the application's innermost method, or else a library's filter or method, or the
   * library.
   */
  Site site() {
    List<ClassifiedFrame> own = ownCalls();
    if (own.isEmpty()) {
      return filter().or(this::calledByLibrary).orElseGet(this::library);
    }
    return Site.of(withoutMiddle(own.reversed().stream().map(ClassifiedFrame::frame).toList()));
  }

  /** Returns the innermost method of the filter that the innermost chain called. */
  private Optional<Site> filter() {
    return calls.stream().takeWhile(call -> !call.is(Role.CHAIN)).toList().reversed().stream()
        .takeWhile(call -> call.is(Role.FILTER))
        .reduce((outer, inner) -> inner)
        .filter(any -> has(Role.CHAIN))
        .map(ClassifiedFrame::asSite);
  }

  /**
   * Returns the method through which a library has called back into the server's handling of the
   * request, as a template engine does to encode a link.
   */
  private Optional<Site> calledByLibrary() {
    List<ClassifiedFrame> handling =
        calls.stream()
            .takeWhile(call -> !call.is(Role.CHAIN))
            .filter(call -> !call.is(Role.JDK))
            .toList();
    List<ClassifiedFrame> server = handling.stream().takeWhile(call -> call.is(Role.SERVER)).toList();
    return has(Role.CHAIN)
            && server.size() < handling.size()
            && new Stack(server).has(Role.DISPATCHER)
        ? Optional.of(server.getLast().asSite())
        : Optional.empty();
  }

  /** Returns the library that the server called, such as a template engine, or else the server. */
  private Site library() {
    List<ClassifiedFrame> others =
        calls.stream().filter(call -> !call.is(Role.JDK) && !call.isApplication()).toList();
    List<ClassifiedFrame> called = others.stream().takeWhile(call -> !call.is(Role.DISPATCHER)).toList();
    String name =
        called.reversed().stream()
            .filter(call -> !call.is(Role.SERVER))
            .findFirst()
            .or(() -> others.stream().findFirst())
            .map(ClassifiedFrame::library)
            .orElse("the JDK");
    return new Site(name, name);
  }

  /**
   * Returns the library methods that the {@link #site} has called, outermost first. Those that only
   * carry out a wait are left out, so that the last one is the method that decided to wait.
   */
  List<String> libraryMethods(Activity activity) {
    List<ClassifiedFrame> inside = insideLibraries().calls;
    boolean isInClient =
        (activity == Activity.HTTP || activity == Activity.SOCKET)
            && inside.stream().anyMatch(call -> call.peer().isPresent());
    return inside.stream()
        .filter(call -> !call.is(Role.BASIC))
        .filter(call -> activity != Activity.RUNNING || !call.is(Role.PROXY))
        .dropWhile(call -> call.is(Role.SLEEP) || (isInClient && call.isPlumbing()))
        .toList()
        .reversed()
        .stream()
        .map(call -> call.frame().label())
        .distinct()
        .toList();
  }

  /**
   * Returns the frames of a profile. The innermost library keeps each of its methods, and the
   * others only their entry and the {@link #site}. Of a very deep stack, the middle is left out.
   */
  List<Frame> folded() {
    List<ClassifiedFrame> inside =
        insideLibraries().calls.stream().filter(call -> !call.is(Role.BASIC)).toList();
    Set<Frame> innermost =
        inside.stream()
            .takeWhile(call -> call.library().equals(inside.getFirst().library()))
            .map(ClassifiedFrame::frame)
            .collect(Collectors.toCollection(HashSet::new));
    List<Frame> frames = new ArrayList<>();
    Set<String> entered = new HashSet<>();
    int depth = insideLibraries().calls.size();
    String site = site().method();
    for (int at = calls.size() - 1; at >= 0; at--) {
      ClassifiedFrame call = calls.get(at);
      if (call.isApplication()) {
        entered.clear();
      }
      boolean isInnermost = at < depth && innermost.remove(call.frame());
      boolean isNew =
          call.isApplication()
              || entered.add(call.library())
              || isInnermost
              || call.name().equals(site);
      if (isNew && (frames.isEmpty() || !frames.getLast().equals(call.frame()))) {
        frames.add(call.frame());
      }
    }
    return withoutMiddle(frames);
  }

  private static List<Frame> withoutMiddle(List<Frame> all) {
    List<Frame> frames = new ArrayList<>(all);
    if (frames.size() > MAX_FOLDED) {
      frames.subList(MAX_FOLDED / 2, frames.size() - MAX_FOLDED / 2).clear();
    }
    return List.copyOf(frames);
  }
}
