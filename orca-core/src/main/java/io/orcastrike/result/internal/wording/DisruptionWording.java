package io.orcastrike.result.internal.wording;

import static io.orcastrike.result.internal.wording.FaultWording.quote;

import io.orcastrike.api.Threshold;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.result.DisruptionResult;
import io.orcastrike.result.FailurePeriod;
import io.orcastrike.result.LedgerResult;
import io.orcastrike.result.Remark;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.ThresholdResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Says what the disruptions of a run did, and how soon the service was back. */
public record DisruptionWording(RunReport report) {
  /** A leader that begins the code within this time is on time. */
  private static final Duration ON_TIME = Duration.ofSeconds(1);

  /** Returns the first line of a pass, if it had a disruption. */
  Optional<String> ofPass() {
    List<DisruptionResult> all =
        report.disruptions().stream().filter(DisruptionResult::hasBegun).toList();
    if (all.isEmpty()) {
      return Optional.empty();
    }
    List<String> failures = new ExcusedFailures(report.disruptions()).clauses(report.thresholds());
    List<String> clauses = new ArrayList<>();
    String lead = "recovered in time from %s disruptions; ".formatted(all.size());
    if (all.stream().allMatch(it -> it.recoveryTime().equals(Optional.of(Duration.ZERO)))) {
      String during = all.size() == 1 ? quote(all.getFirst().name()) : all.size() + " disruptions";
      lead =
          (failures.isEmpty() ? "stayed within its limits during %s; " : "kept up during %s, but ")
              .formatted(during);
    } else if (all.size() == 1) {
      lead = recovered(all.getFirst(), "") + "; ";
      recoveries()
          .filter(it -> !isAmongFailures(it))
          .flatMap(it -> untilRecovery(it).stream())
          .forEach(clauses::add);
    }
    clauses.addAll(failures);
    if (clauses.isEmpty()) {
      clauses.add(
          report.measured().failed() == 0
              ? "no request failed"
              : "no request failed in the excused period");
    }
    if (!report.ledgers().isEmpty()
        && report.ledgers().stream().allMatch(DisruptionWording::lostNone)) {
      clauses.add("no write was lost");
    }
    return Optional.of(report.info().plan() + " " + lead + join(clauses));
  }

  private static boolean lostNone(LedgerResult ledger) {
    return ledger.gap().isEmpty() && ledger.lost().filter(it -> it.count() == 0).isPresent();
  }

  /** Returns the first line of a run that broke the threshold on a recovery. */
  String ofFailure(ThresholdResult broken) {
    DisruptionResult disruption = of(broken);
    ExcusedFailures excused = new ExcusedFailures(List.of(disruption));
    List<String> clauses = new ArrayList<>();
    Optional<Duration> earlier = ThresholdResults.failingSince(broken);
    if (earlier.isPresent()) {
      FailedRequests.from(earlier.get(), report)
          .filter(_ -> !broken.faults().isEmpty())
          .ifPresent(it -> clauses.add(it.text(0)));
    } else {
      untilRecovery(broken).ifPresent(clauses::add);
      excused.ofRequests().ifPresent(clauses::add);
      if (clauses.isEmpty()) {
        excused.besideRequests().forEach(it -> clauses.add(it + " in the excused period"));
      }
    }
    return "%s %s%s"
        .formatted(
            report.info().plan(), failure(broken), clauses.isEmpty() ? "" : "; " + join(clauses));
  }

  /** Says in a few words that the service did not meet the threshold on a recovery. */
  String clause(ThresholdResult broken) {
    return "the service " + failure(broken);
  }

  private String failure(ThresholdResult broken) {
    DisruptionResult disruption = of(broken);
    String name = quote(disruption.name());
    Optional<Duration> earlier = ThresholdResults.failingSince(broken);
    if (earlier.isPresent()) {
      return "was %s from %s on, before %s began, so its recovery was not tested"
          .formatted(
              ThresholdResults.lastTrouble(broken)
                  .flatMap(DisruptionWording::symptom)
                  .orElse("failing"),
              Period.clock(earlier.get()),
              name);
    }
    return disruption.recoveryTime().isPresent()
        ? recovered(disruption, "only ")
        : "did not recover from %s within %s".formatted(name, Formats.duration(disruption.limit()));
  }

  /**
   * Returns the shortest recovery time that an answer gives, for a service that is back. A range of
   * one second is left out, unless the limit lies within it.
   */
  public static Duration earliestRecovery(DisruptionResult disruption) {
    Duration time = disruption.recoveryTime().orElseThrow();
    Duration least = disruption.minRecoveryTime().orElse(time);
    boolean spansLimit =
        least.compareTo(disruption.limit()) < 0 && time.compareTo(disruption.limit()) >= 0;
    return spansLimit || time.minus(least).toSeconds() > 1 ? least : time;
  }

  private static String recovered(DisruptionResult disruption, String only) {
    Duration time = disruption.recoveryTime().orElseThrow();
    Duration least = earliestRecovery(disruption);
    return "recovered %s%s%s after %s began (limit%s %s)"
        .formatted(
            only,
            least.compareTo(time) < 0 ? "between %s and ".formatted(Formats.duration(least)) : "",
            Formats.duration(time),
            quote(disruption.name()),
            !only.isEmpty() && time.equals(disruption.limit()) ? " below" : "",
            Formats.duration(disruption.limit()));
  }

  private static boolean isAmongFailures(ThresholdResult recovery) {
    return ThresholdResults.lastTrouble(recovery)
        .map(Remark.LastTrouble::broken)
        .filter(kind -> kind == Threshold.Kind.CHECK_RATE || kind == Threshold.Kind.COUNTER)
        .isPresent();
  }

  /** Says what was wrong with a service that did answer. */
  private static Optional<String> untilRecovery(ThresholdResult recovery) {
    return ThresholdResults.lastTrouble(recovery)
        .filter(it -> recovery.observed().isPresent() || wasAnswering(it))
        .flatMap(DisruptionWording::symptom)
        .map(
            (recovery.observed().isPresent() ? "until then it was %s" : "it was answering, but %s")
                ::formatted);
  }

  /** A service that hangs for good shows only in a stall, or in arrivals that are dropped. */
  static boolean wasAnswering(Remark.LastTrouble trouble) {
    return switch (trouble.broken()) {
      case ERROR_RATE, STALLED_TIME, DROPPED -> false;
      default -> true;
    };
  }

  /** Returns what was wrong with a service, such as {@code too slow}; empty for errors. */
  static Optional<String> symptom(Remark.LastTrouble trouble) {
    return switch (trouble.broken()) {
      case ERROR_RATE -> Optional.empty();
      case LATENCY, DROPPED, STALLED_TIME -> Optional.of("too slow");
      case CHECK_RATE -> Optional.of("failing the check " + quote(trouble.subject()));
      default ->
          Optional.of(
              trouble.subject().isEmpty()
                  ? "beyond a limit"
                  : "beyond the limit on " + quote(trouble.subject()));
    };
  }

  /**
   * Why a recovery could not be judged.
   *
   * @param reason completes the first line
   * @param advice the next step
   */
  record Doubt(String reason, String advice) {}

  /** Returns the first doubt about a recovery that is not due to missing data. */
  Optional<Doubt> doubt() {
    return recoveries()
        .flatMap(each -> each.remark().flatMap(it -> doubt(of(each), it)).stream())
        .findFirst();
  }

  private Optional<Doubt> doubt(DisruptionResult disruption, Remark remark) {
    String name = quote(disruption.name());
    return Optional.ofNullable(
        switch (remark) {
          case Remark.CodeOverran _ -> overrun(disruption);
          case Remark.RecoveredBetween _ ->
              new Doubt(
                  "it " + recovered(disruption, ""),
                  "use more users, or shorter pauses, so that requests are sent every second");
          case Remark.NotMeasured _ ->
              new Doubt(
                  "no request showed in time that it was back after " + name,
                  "use more users, or let the load run until each request that failed has been"
                      + " made again");
          case Remark.NotBegun _ ->
              overrunning()
                  .filter(it -> it.endedAt().orElseThrow().compareTo(disruption.start()) > 0)
                  .findFirst()
                  .map(
                      it ->
                          new Doubt(
                              "the code of %s still ran when %s was due"
                                  .formatted(quote(it.name()), name),
                              "start %s later".formatted(name)))
                  .orElse(new Doubt("the load ended before " + name, "let the load run longer"));
          default -> null;
        });
  }

  private static Doubt overrun(DisruptionResult disruption) {
    return new Doubt(
        "the code of %s ran until %s, too long to prove the recovery"
            .formatted(quote(disruption.name()), Period.clock(disruption.endedAt().orElseThrow())),
        "let the load run longer than the code, or let the code return sooner");
  }

  /** Returns the disruptions whose code returned only after their excused period. */
  Stream<DisruptionResult> overrunning() {
    return report.disruptions().stream()
        .filter(
            each -> each.endedAt().filter(it -> it.compareTo(each.excusedUntil()) > 0).isPresent());
  }

  /**
   * Returns the end of a first line, if a threshold failed while code outlasted its excused period.
   */
  String whileRunning(Breach breach) {
    Optional<FailurePeriod> period = breach.result().period();
    return overrunning()
        .filter(each -> period.stream().allMatch(it -> overlaps(it, each)))
        .findFirst()
        .map(
            it ->
                "; the code of %s was still running until %s"
                    .formatted(quote(it.name()), Period.clock(it.endedAt().orElseThrow())))
        .orElse("");
  }

  private static boolean overlaps(FailurePeriod failure, DisruptionResult overrun) {
    return failure.from().compareTo(overrun.endedAt().orElseThrow()) <= 0
        && failure.until().stream().allMatch(it -> it.compareTo(overrun.excusedUntil()) > 0);
  }

  private static Duration lateness(DisruptionResult disruption) {
    return disruption.begunAt().orElse(disruption.start()).minus(disruption.start());
  }

  private DisruptionResult of(ThresholdResult recovery) {
    return ThresholdResults.disruption(recovery, report).orElseThrow();
  }

  private Stream<ThresholdResult> recoveries() {
    return report.thresholds().stream().filter(each -> each.kind() == Threshold.Kind.RECOVERY);
  }

  private static String join(List<String> clauses) {
    int last = clauses.size() - 1;
    return last == 0
        ? clauses.getFirst()
        : String.join(", ", clauses.subList(0, last)) + ", and " + clauses.getLast();
  }

  /** Returns a line for each disruption that began, for the description of the load. */
  public List<String> ofBegun() {
    return lines(true);
  }

  /** Returns a line for each of the others. */
  public List<String> ofLeftOut() {
    return lines(false);
  }

  private List<String> lines(boolean hasBegun) {
    return report.disruptions().stream()
        .filter(each -> each.hasBegun() == hasBegun)
        .map(this::line)
        .toList();
  }

  private String line(DisruptionResult disruption) {
    String name = quote(disruption.name());
    Duration late = lateness(disruption);
    String began =
        "%s at %s%s, with an excused period until %s"
            .formatted(
                name,
                Period.clock(disruption.start()),
                late.compareTo(ON_TIME) < 0 ? "" : " (begun %s late)".formatted(Formats.time(late)),
                report.elapsed().compareTo(disruption.excusedUntil()) < 0
                    ? "the end"
                    : Period.clock(disruption.excusedUntil()));
    Duration ended = disruption.endedAt().orElse(Duration.ZERO);
    return switch (disruption.state()) {
      case SKIPPED -> "without the disruption %s, which this run skips".formatted(name);
      case NOT_BEGUN -> "without the disruption %s, which did not begin".formatted(name);
      case UNFINISHED -> began + "; its code is unfinished";
      case RETURNED ->
          ended.compareTo(disruption.excusedUntil()) > 0
              ? began + "; its code ran until " + Period.clock(ended)
              : began;
      case THREW -> began + "; its code threw at " + Period.clock(ended);
    };
  }
}
