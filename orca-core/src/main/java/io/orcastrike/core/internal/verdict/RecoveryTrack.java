package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.Threshold;
import io.orcastrike.core.internal.metrics.Second;
import io.orcastrike.core.internal.verdict.TroubleFinder.Outcome;
import io.orcastrike.core.internal.verdict.TroubleFinder.Trouble;
import io.orcastrike.result.internal.period.ExcusedPeriods.Span;
import io.orcastrike.result.internal.wording.RequestTotals;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Follows the recovery from one disruption, either as it was measured or in the best case.
 *
 * <p>All trouble in the excused period belongs to the disruption. Later trouble does if it goes on
 * from there without a break, or is that of requests which began in the period and hung. The
 * service recovered between the end of its trouble and the next success, which can be far apart.
 *
 * <p>Used by one thread at a time.
 */
final class RecoveryTrack {
  private final String disruption;
  private final Span excused;
  private final Awaited awaited = new Awaited();
  private State state = new Untroubled(-1);
  private Failed failedSinceStart = Failed.NONE;

  /** Trouble leads from any state to {@link Down}, and a success from there to {@link Seen}. */
  private sealed interface State {}

  /** Holds the last second up to the limit in which any request succeeded, or -1. */
  private record Untroubled(int lastServed) implements State {}

  /**
   * Nothing that had trouble has succeeded since the last trouble.
   *
   * @param end the end of the last second with trouble
   * @param failed the failures up to then
   */
  private record Down(Trouble last, int end, Failed failed) implements State {}

  /** Something that had trouble has succeeded, first in a given second. */
  private record Seen(Down after, int second) implements State {}

  /** Requests that failed, from the first of their seconds to the last. */
  record Failed(long count, Optional<Stretch> seconds) {
    static final Failed NONE = new Failed(0, Optional.empty());

    Failed plus(Second second) {
      long more = RequestTotals.of(second.measured()).failed();
      int from = seconds.map(Stretch::from).orElse(second.number());
      return more == 0
          ? this
          : new Failed(count + more, Optional.of(new Stretch(from, second.end())));
    }
  }

  RecoveryTrack(String disruption, Span excused) {
    this.disruption = disruption;
    this.excused = excused;
  }

  /**
   * Adds a second. Call once for each, in order.
   *
   * @param outcomes tells how something fared in it
   * @param nextStart the second at which the next disruption begins
   */
  void add(
      Second second, List<Trouble> troubles, Function<Criterion, Outcome> outcomes, int nextStart) {
    int now = second.number();
    if (now < excused.from()) {
      return;
    }
    List<Trouble> own = new ArrayList<>(troubles);
    own.removeIf(each -> !isOwn(each, now, nextStart));
    List<Trouble> found = new ArrayList<>(own);
    if (now < nextStart) {
      found.addAll(awaited.stillFailing(outcomes, now));
    }
    awaited.update(outcomes, own);
    if (now < excused.until() || hadTrouble() || !found.isEmpty()) {
      failedSinceStart = failedSinceStart.plus(second);
    }
    state =
        found.stream()
            .min(Comparator.comparing(it -> it.metric().kind() != Threshold.Kind.ERROR_RATE))
            .<State>map(it -> new Down(it, second.end(), failedSinceStart))
            .orElseGet(() -> afterCalm(now, outcomes));
  }

  /** Returns the state after a second without trouble. */
  private State afterCalm(int now, Function<Criterion, Outcome> outcomes) {
    return switch (state) {
      case Untroubled _ ->
          now <= excused.until() && outcomes.apply(TroubleFinder.ANY_REQUEST) == Outcome.SUCCEEDED
              ? new Untroubled(now)
              : state;
      case Down down -> isBack() || awaited.hasWitness(outcomes) ? new Seen(down, now) : down;
      case Seen seen -> seen;
    };
  }

  private boolean isOwn(Trouble trouble, int now, int nextStart) {
    Optional<String> during = trouble.broken().threshold().during();
    boolean outlasted = now >= excused.until() && trouble.began() < excused.until();
    if (during.isPresent() && !(outlasted && during.get().equals(disruption))) {
      return false;
    }
    if (now >= nextStart) { // the next disruption also hits the requests that are under way
      return trouble.began() < Math.min(excused.until(), nextStart - TroubleWatch.WINDOW);
    }
    return trouble.began() < excused.until()
        || down().filter(it -> now < it.end + TroubleWatch.WINDOW - 1).isPresent();
  }

  /** Returns the latest trouble, even if it is over. */
  private Optional<Down> down() {
    return switch (state) {
      case Untroubled _ -> Optional.empty();
      case Down down -> Optional.of(down);
      case Seen seen -> Optional.of(seen.after);
    };
  }

  private boolean hadTrouble() {
    return down().isPresent();
  }

  /** Returns the seconds from the start of the disruption to the end of its trouble so far. */
  int seconds() {
    return down().map(it -> it.end - excused.from()).orElse(0);
  }

  /** Returns the seconds until a request showed that the service {@link #isBack}. */
  int secondsUntilSeen() {
    return state instanceof Seen seen ? seen.second - excused.from() : 0;
  }

  /** Tells whether there was no trouble, and a request succeeded between a second and the limit. */
  boolean servedCalmlyAfter(double second) {
    return state instanceof Untroubled(int lastServed) && lastServed >= second;
  }

  /** Tells whether all that had trouble has succeeded since. */
  boolean isBack() {
    return awaited.pending.isEmpty();
  }

  /** Returns the last trouble. Of several in one second, errors come first. */
  Optional<Trouble> lastTrouble() {
    return down().map(Down::last);
  }

  /** Returns the failures until the end of the trouble or, without any, of the excused period. */
  Failed failed() {
    return down().map(Down::failed).orElse(failedSinceStart);
  }

  /** What must succeed again. */
  private static final class Awaited {
    /** What has not succeeded since it had trouble. At first, any request must succeed. */
    final Set<Criterion> pending = new LinkedHashSet<>(Set.of(TroubleFinder.ANY_REQUEST));

    /** What has had trouble. The first success of any of them shows that the service is back. */
    private final Set<Criterion> witnesses = new HashSet<>();

    List<Trouble> stillFailing(Function<Criterion, Outcome> outcomes, int now) {
      return pending.stream()
          .filter(each -> outcomes.apply(each) == Outcome.FAILED)
          .map(each -> new Trouble(each, Set.of(each), now))
          .toList();
    }

    void update(Function<Criterion, Outcome> outcomes, List<Trouble> troubles) {
      pending.removeIf(each -> outcomes.apply(each) == Outcome.SUCCEEDED);
      for (Trouble each : troubles) {
        pending.addAll(each.affected());
        each.affected().stream()
            .filter(it -> it.of().step().isPresent() || each.affected().size() == 1)
            .forEach(witnesses::add);
      }
    }

    boolean hasWitness(Function<Criterion, Outcome> outcomes) {
      return witnesses.stream().map(outcomes).anyMatch(Outcome.SUCCEEDED::equals);
    }
  }
}
