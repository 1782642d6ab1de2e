package io.orcastrike.probes.internal.diagnosis;

import static io.orcastrike.probes.internal.diagnosis.Accounting.HALF;
import static io.orcastrike.probes.internal.diagnosis.Accounting.NOTABLE;
import static java.util.Comparator.comparingDouble;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.probes.internal.profile.DumpHistory;
import io.orcastrike.result.Finding;
import io.orcastrike.result.RequestLocation;
import io.orcastrike.result.TargetMetric.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Chooses the causes of a run that has slow seconds. */
final class SlownessCauses {
  private final SlowSeconds seconds;
  private final List<DumpHistory> dumps;
  private final List<Evidence> evidence;
  private final Accounting accounting;
  private final boolean lacksProcessors;
  private final List<Suspect> causes = new ArrayList<>();

  SlownessCauses(
      SlowSeconds seconds,
      List<Evidence> evidence,
      Queues queues,
      List<DumpHistory> dumps,
      List<DatabaseHistory> databases) {
    this.seconds = seconds;
    this.dumps = dumps;
    this.evidence = evidence;
    accounting = new Accounting(seconds, queues, dumps);
    List<Suspect> found = new ArrayList<>(pause().stream().toList());
    found.addAll(accounting.causes());
    if (found.isEmpty()) {
      // Calls also look slow if the service lacks the capacity to read their responses.
      fullCapacity().ifPresent(found::add);
      accounting.slowCalls().ifPresent(found::add);
    }
    causes.addAll(DatabaseFindings.addTo(found, seconds, databases));
    // Threads that wait for a processor look like running ones.
    lacksProcessors =
        causes.removeIf(
            each -> each.blame().kind() == Finding.Kind.CPU && isCrowded(each.metric().source()));
  }

  /** Each source counts for itself, since a busy replica is another process to its neighbor. */
  private boolean isCrowded(String source) {
    return Conditions.busyMachine(
            evidence.stream().filter(one -> one.metric().source().equals(source)).toList())
        .isPresent();
  }

  /** Returns the causes, the most important first. */
  List<Suspect> list() {
    return causes;
  }

  List<RequestLocation> locations() {
    return accounting.locations();
  }

  /** A pause holds up all requests, wherever they are. */
  private Optional<Suspect> pause() {
    return ofKind(Kind.PAUSED)
        .filter(one -> seconds.explainedByPauses(one.excess()) >= HALF)
        .max(comparingDouble(Evidence::excess))
        .map(one -> withPinningCode(one.suspect(one.excess(), evidence)));
  }

  /** Adds to a pause by pinned threads where they were pinned longest, if that is known. */
  private Suspect withPinningCode(Suspect pause) {
    Threads pinned = new Threads();
    dumps.stream()
        .filter(history -> history.source().equals(pause.metric().source()))
        .forEach(history -> pinned.addPinned(history.pinned()));
    if (pause.blame().kind() != Finding.Kind.CARRIER_THREAD || pinned.count() == 0) {
      return pause;
    }
    Threads usual = pinned.inUsualMethod();
    return pause.leadingTo(
        new Link.Pinned(usual),
        new Suspect.Blame(
            Finding.Kind.CARRIER_THREAD, "", Optional.of(usual.site()), usual.handler()));
  }

  /**
   * Returns the fullest capacity, if it was used up in the slow seconds only. It is a limit too.
   */
  private Optional<Suspect> fullCapacity() {
    return ofKind(Kind.SHARE)
        .filter(use -> use.slow() >= Conditions.FULL && use.slow() - use.before() >= NOTABLE)
        .max(comparingDouble(Evidence::excess))
        .map(use -> use.suspect(use.excess(), evidence));
  }

  private Stream<Evidence> ofKind(Kind kind) {
    return evidence.stream()
        .filter(one -> one.metric().kind() == kind && !Conditions.includes(one.metric()));
  }

  /** Says how many requests were not seen, and what could show them. */
  String whyUnknown() {
    if (lacksProcessors) {
      return "the requests needed processors, but other programs took most of them";
    }
    String unseen = Formats.percent(accounting.unseenShare());
    if (accounting.unseenShare() < HALF) {
      return "no line of code and no queue had half of the delayed requests, and %s were not seen"
          .formatted(unseen);
    }
    String advice =
        "they may have waited in a proxy, in another replica, or in a queue without a metric";
    if (dumps.stream().noneMatch(DumpHistory::sawLoad)) {
      advice = "the thread dumps of --jvm may show them";
    } else if (ofKind(Kind.PENDING).findAny().isEmpty()) {
      advice = "--metrics may show them, if the service has metrics for its pools and queues";
    }
    return "%s of the delayed requests were not seen; %s".formatted(unseen, advice);
  }
}
