package io.orcastrike.probes.internal.diagnosis;

import static io.orcastrike.probes.internal.diagnosis.Cutoffs.NOTABLE;

import io.orcastrike.probes.internal.profile.SampledThread;
import io.orcastrike.probes.internal.profile.Site;
import io.orcastrike.result.Profile.Frame;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** The threads in a method of the application, or in anything that it has called. */
record Breakdown(String method, Threads threads) {
  /** Selects the threads that are inside a method, and not held up by other code. */
  static Breakdown of(String method, Threads all) {
    return new Breakdown(method, all.only(thread -> methodsOf(thread).contains(method)));
  }

  /** Returns the methods that a thread's time counts for. */
  static List<String> methodsOf(SampledThread thread) {
    return thread.activity().competes() ? List.of() : thread.site().methods();
  }

  /**
   * Goes up the stacks to the deepest method that has gained so many threads. There is none if one
   * of its parts has gained them alone. Nor is there if one part has nearly all of them: that part
   * has narrowly missed the number, and its caller is not to blame.
   */
  static Optional<Breakdown> deepest(Threads slow, Threads fast, double needed) {
    Map<String, Threads> before = fast.byEach(Breakdown::methodsOf);
    Function<Breakdown, Threads> usual = it -> before.getOrDefault(it.method, new Threads());
    return slow.byEach(Breakdown::methodsOf).entrySet().stream()
        .map(each -> new Breakdown(each.getKey(), each.getValue()))
        .filter(it -> it.threads.count() - usual.apply(it).count() >= needed)
        .reduce((one, other) -> one.calls(other) ? other : one)
        .filter(it -> it.gainedInSeveralParts(usual.apply(it), needed));
  }

  private boolean gainedInSeveralParts(Threads usual, double needed) {
    double tooMany = Math.min(needed, (1 - NOTABLE) * (threads.count() - usual.count()));
    Map<List<?>, Threads> before = usual.by(this::part);
    return parts().stream()
        .allMatch(
            it ->
                it.count() - before.getOrDefault(part(it.any()), new Threads()).count() < tooMany);
  }

  private boolean calls(Breakdown other) {
    return threads
            .only(thread -> thread.site().depthOf(other.method) > thread.site().depthOf(method))
            .count()
        > 0;
  }

  /** Tells whether some of the threads are in other methods of the application. */
  boolean spansMethods() {
    return threads.only(thread -> callee(thread).isPresent()).count() > 0;
  }

  /** Tells whether no single line can stand for the threads. */
  boolean isSpread() {
    return spansMethods() || !parts().getFirst().isMostOf(threads);
  }

  /** Returns the threads at each line of the method and in each call from it, the most first. */
  List<Threads> parts() {
    return threads.ranked(this::part);
  }

  private List<?> part(SampledThread thread) {
    return List.of(line(thread), callee(thread));
  }

  /** Returns the line of the method at which a thread is; 0 if it is unknown. */
  int line(SampledThread thread) {
    return thread.site().path().get(thread.site().depthOf(method)).line();
  }

  /** Returns the application's method that a thread has called from this one, if any. */
  Optional<Frame> callee(SampledThread thread) {
    return thread.site().path().stream()
        .skip(thread.site().depthOf(method) + 1L)
        .findFirst()
        .map(Breakdown::withoutLine);
  }

  /** Returns the threads as if they were in the method itself, at no particular line. */
  Threads inMethod() {
    return threads.movedTo(
        site -> {
          List<Frame> path = new ArrayList<>(site.path().subList(0, site.depthOf(method) + 1));
          path.add(withoutLine(path.removeLast()));
          return Site.of(path);
        });
  }

  private static Frame withoutLine(Frame frame) {
    return new Frame(frame.type(), frame.method(), 0, true);
  }
}
