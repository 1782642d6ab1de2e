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
record Stack(List<ClassifiedFrame> frames) {
  private static final int MAX_FOLDED = 64;

  boolean has(Role role) {
    return first(role).isPresent();
  }

  Optional<ClassifiedFrame> first(Role role) {
    return frames.stream().filter(frame -> frame.is(role)).findFirst();
  }

  boolean topIs(Role role) {
    return !frames.isEmpty() && frames.getFirst().is(role);
  }

  /** Returns the innermost frames, as far as they are the JDK's. */
  Stack insideJdk() {
    return new Stack(frames.stream().takeWhile(frame -> frame.is(Role.JDK)).toList());
  }

  /** Returns the frames that the application has called, up to the server's at most. */
  Stack insideLibraries() {
    return new Stack(
        frames.stream()
            .takeWhile(frame -> !frame.isApplication() && !frame.is(Role.DISPATCHER))
            .toList());
  }

  /** Leaves out a transaction that is just beginning, up to the code that asked for it. */
  Stack outsideNewTransaction() {
    return new Stack(
        outside(frame -> frame.is(Role.BEGINS_TRANSACTION)).frames.stream()
            .dropWhile(
                frame -> !frame.isApplication() && (frame.is(Role.JDK) || frame.is(Role.LIBRARY)))
            .toList());
  }

  /** Leaves out how it gets a connection, which may be through a data source of the application. */
  Stack outsideDataSource() {
    return outside(frame -> frame.location().method().equals("getConnection"));
  }

  /** Leaves out what a logger has called, which may be an appender of the application. */
  Stack outsideLogger() {
    return outside(frame -> frame.is(Role.LOGGER));
  }

  private Stack outside(Predicate<ClassifiedFrame> outermost) {
    return new Stack(frames.reversed().stream().takeWhile(outermost.negate()).toList().reversed());
  }

  /** Returns the application's frames, without filters and aspects that only pass a request on. */
  List<ClassifiedFrame> ownFrames() {
    List<ClassifiedFrame> own = new ArrayList<>();
    int insideAspect = -1;
    for (int at = 0; at < frames.size(); at++) {
      ClassifiedFrame frame = frames.get(at);
      if (frame.isApplication()) {
        if (at == 0 || !frames.get(at - 1).is(Role.PROCEED)) {
          own.add(frame);
        }
      } else if (frame.is(Role.CHAIN) || (frame.is(Role.DISPATCHER) && !own.isEmpty())) {
        break;
      } else if (frame.is(Role.JOIN_POINT)) {
        insideAspect = own.size();
      } else if (frame.is(Role.ADVICE) && insideAspect >= 0) {
        own.subList(insideAspect, own.size()).clear();
        insideAspect = -1;
      }
    }
    return own;
  }

  /** Returns the application's innermost method without line and caller, or else the library. */
  Site method() {
    return ownFrames().stream()
        .findFirst()
        .map(
            frame -> {
              Frame method = new Frame(frame.location().type(), frame.location().method(), 0, true);
              return new Site(frame.name(), method.label());
            })
        .orElseGet(this::library);
  }

  /**
   * Returns the application's innermost method, or else a library's filter or method, or the
   * library.
   */
  Site site() {
    List<ClassifiedFrame> own = ownFrames();
    if (own.isEmpty()) {
      return filter().or(this::calledByLibrary).orElseGet(this::library);
    }
    return Site.of(withoutMiddle(own.reversed().stream().map(ClassifiedFrame::location).toList()));
  }

  /** Returns the innermost method of the filter that the innermost chain called. */
  private Optional<Site> filter() {
    if (!has(Role.CHAIN)) {
      return Optional.empty();
    }
    return frames.stream().takeWhile(frame -> !frame.is(Role.CHAIN)).toList().reversed().stream()
        .takeWhile(frame -> frame.is(Role.FILTER))
        .reduce((_, inner) -> inner)
        .map(ClassifiedFrame::asSite);
  }

  /**
   * Returns the method through which a library has called back into the server's handling of the
   * request, as a template engine does to encode a link.
   */
  private Optional<Site> calledByLibrary() {
    List<ClassifiedFrame> handling =
        frames.stream()
            .takeWhile(frame -> !frame.is(Role.CHAIN))
            .filter(frame -> !frame.is(Role.JDK))
            .toList();
    List<ClassifiedFrame> server =
        handling.stream().takeWhile(frame -> frame.is(Role.SERVER)).toList();
    return has(Role.CHAIN)
            && server.size() < handling.size()
            && new Stack(server).has(Role.DISPATCHER)
        ? Optional.of(server.getLast().asSite())
        : Optional.empty();
  }

  /** Returns the library that the server called, such as a template engine, or else the server. */
  private Site library() {
    List<ClassifiedFrame> others =
        frames.stream().filter(frame -> !frame.is(Role.JDK) && !frame.isApplication()).toList();
    List<ClassifiedFrame> called =
        others.stream().takeWhile(frame -> !frame.is(Role.DISPATCHER)).toList();
    String name =
        called.reversed().stream()
            .filter(frame -> !frame.is(Role.SERVER))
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
    List<ClassifiedFrame> inside = insideLibraries().frames;
    boolean isInClient =
        (activity == Activity.HTTP || activity == Activity.SOCKET)
            && inside.stream().anyMatch(frame -> frame.peer().isPresent());
    return inside.stream()
        .filter(frame -> !frame.is(Role.BASIC))
        .filter(frame -> activity != Activity.RUNNING || !frame.is(Role.PROXY))
        .dropWhile(frame -> frame.is(Role.SLEEP) || (isInClient && frame.isPlumbing()))
        .toList()
        .reversed()
        .stream()
        .map(frame -> frame.location().label())
        .distinct()
        .toList();
  }

  /**
   * Returns the frames of a profile. The innermost library keeps each of its methods, and the
   * others only their entry and the {@link #site}. Of a very deep stack, the middle is left out.
   */
  List<Frame> folded() {
    List<ClassifiedFrame> inside =
        insideLibraries().frames.stream().filter(frame -> !frame.is(Role.BASIC)).toList();
    Set<Frame> innermost =
        inside.stream()
            .takeWhile(frame -> frame.library().equals(inside.getFirst().library()))
            .map(ClassifiedFrame::location)
            .collect(Collectors.toCollection(HashSet::new));
    List<Frame> kept = new ArrayList<>();
    Set<String> entered = new HashSet<>();
    int depth = insideLibraries().frames.size();
    String site = site().method();
    for (int at = frames.size() - 1; at >= 0; at--) {
      ClassifiedFrame frame = frames.get(at);
      if (frame.isApplication()) {
        entered.clear();
      }
      boolean isInnermost = at < depth && innermost.remove(frame.location());
      boolean isNew =
          frame.isApplication()
              || entered.add(frame.library())
              || isInnermost
              || frame.name().equals(site);
      if (isNew && (kept.isEmpty() || !kept.getLast().equals(frame.location()))) {
        kept.add(frame.location());
      }
    }
    return withoutMiddle(kept);
  }

  private static List<Frame> withoutMiddle(List<Frame> all) {
    List<Frame> kept = new ArrayList<>(all);
    if (kept.size() > MAX_FOLDED) {
      kept.subList(MAX_FOLDED / 2, kept.size() - MAX_FOLDED / 2).clear();
    }
    return List.copyOf(kept);
  }
}
