package io.orcastrike.probes.internal.diagnosis;

import static io.orcastrike.probes.internal.diagnosis.CandidateFinding.concat;
import static io.orcastrike.probes.internal.diagnosis.Cutoffs.NOTABLE;
import static java.util.Comparator.comparingDouble;

import io.orcastrike.api.Selector;
import io.orcastrike.result.Profile.Frame;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Guesses which handlers serve the requests that broke no limit. A dump does not show a thread's
 * request. But a handler is often named like its step, and has about as many threads as that step
 * has requests in flight.
 */
final class OtherRequests {
  /**
   * A word of a step's name, without a plural's ending. An HTTP method is in capitals, and so is
   * none.
   */
  private static final Pattern WORD = Pattern.compile("([A-Za-z][a-z]{2,}?)s?(?![a-z])");

  private final SlowRequests slowRequests;
  private final List<Selector> passed;
  private final Threads inHandlers;

  /** How many requests were in flight that broke no limit. */
  private final double inOthers;

  /** How many threads are in no handler, as while they render a page. They may serve any step. */
  private final double outside;

  OtherRequests(Threads threads, SlowSeconds seconds) {

    this.slowRequests = new SlowRequests(seconds);
    passed = passedParts(seconds);
    inOthers = slowRequests.waitingInOthers();
    inHandlers = threads.only(thread -> !thread.site().path().isEmpty());
    outside = threads.without(inHandlers).count();
  }

  /**
   * If a scenario or a group failed, any request name may be inside it. Then only the parts with a
   * threshold count.
   */
  private List<Selector> passedParts(SlowSeconds seconds) {
    List<Selector> parts = slowRequests.slowParts();
    List<Selector> names =
        parts.stream().filter(part -> part.scope() == Selector.Scope.EACH_REQUEST).toList();
    List<Optional<String>> failed =
        slowRequests.failedParts().stream().map(Selector::step).toList();
    return names.stream().map(Selector::step).toList().containsAll(failed)
        ? names.stream()
            .filter(part -> part.scenario().isEmpty() && !failed.contains(part.step()))
            .toList()
        : parts.stream()
            .filter(part -> !names.contains(part) && !seconds.failed().containsKey(part))
            .toList();
  }

  /**
   * Returns the threads of those handlers. Names count only if every step that failed has a
   * namesake.
   */
  Threads threads() {
    List<Selector> failed = slowRequests.failedParts();
    if (failed.contains(Selector.ALL)) {
      return new Threads();
    }
    if (failed.stream().anyMatch(part -> namedLike(List.of(part), passed).count() == 0)) {
      return byNumber();
    }
    Threads own = namedLike(failed, passed);
    Threads others = namedLike(passed, failed).without(own);
    if (!couldServeOthers(others)) {
      return byNumber();
    }
    others.add(byNumber().without(own).without(others));
    return others;
  }

  /** Returns the handlers whose class and method have all words of a step that its rivals lack. */
  private Threads namedLike(List<Selector> steps, List<Selector> rivals) {
    Set<String> shared = words(rivals.stream().flatMap(part -> part.step().stream()));
    List<Set<String>> telling = steps.stream().map(part -> words(part.step().stream())).toList();
    telling.forEach(words -> words.removeAll(shared));
    return inHandlers.only(
        thread -> {
          Frame handler = thread.site().path().getFirst();
          String type = handler.type().substring(handler.type().lastIndexOf('.') + 1);
          Set<String> own = words(Stream.of(type, handler.method()));
          return telling.stream().anyMatch(words -> !words.isEmpty() && own.containsAll(words));
        });
  }

  private static Set<String> words(Stream<String> names) {
    return names
        .flatMap(name -> WORD.matcher(name).results())
        .map(word -> word.group(1).toLowerCase(Locale.ROOT))
        .collect(Collectors.toCollection(HashSet::new));
  }

  /**
   * Gives at most one handler to each other step, and to all of them together: the nearest that is
   * within a factor of two of it, and further from every step that failed.
   */
  private Threads byNumber() {
    List<Threads> handlers = handlers();
    List<Double> failed = slowRequests.failedParts().stream().map(slowRequests::waiting).toList();
    List<Double> steps =
        passed.stream()
            // The trigger of a wait that failed is a part of that wait.
            .map(part -> Math.min(slowRequests.waiting(part), inOthers))
            .sorted(Comparator.reverseOrder())
            .toList();
    Threads taken = new Threads();
    for (double requests : concat(steps, List.of(inOthers))) {
      handlers.stream()
          .filter(each -> fits(each, requests, failed) && each.only(taken::contains).count() == 0)
          .min(comparingDouble(each -> distance(each, requests)))
          .ifPresent(taken::add);
    }
    // A handler that serves many names matches none. Then keep only those that match a failed step.
    Threads rest = inHandlers.without(taken);
    Threads matching = new Threads();
    handlers.stream()
        .filter(each -> failed.stream().anyMatch(it -> distance(each, it) <= NOTABLE))
        .forEach(each -> matching.add(each.without(taken)));
    Threads others = inHandlers.without(matching);
    boolean areTooMany = rest.count() > 2 * slowRequests.waitingInFailed();
    return areTooMany && matching.count() > 0 && couldServeOthers(others) ? others : taken;
  }

  private boolean couldServeOthers(Threads threads) {
    return threads.count() <= 2 * inOthers;
  }

  /** A method with more threads than the failed steps have may serve another step at each line. */
  private List<Threads> handlers() {
    List<Threads> handlers = new ArrayList<>();
    for (Threads method : inHandlers.ranked(thread -> thread.site().handler())) {
      handlers.add(method);
      if (method.count() > (1 + NOTABLE) * slowRequests.waitingInFailed()) {
        handlers.addAll(method.ranked(thread -> thread.site().entry()));
      }
    }
    return handlers;
  }

  private boolean fits(Threads handler, double requests, List<Double> failed) {
    double distance = distance(handler, requests);
    return distance <= Math.log(2)
        && failed.stream()
            .map(each -> Math.clamp(handler.count(), each - outside, each))
            .allMatch(inHandler -> distance(handler, inHandler) > distance);
  }

  private static double distance(Threads handler, double requests) {
    return Math.abs(Math.log(handler.count() / requests));
  }
}
