package io.orcastrike.report.internal.table;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.internal.format.CharacterWidth;
import io.orcastrike.result.Fault;
import io.orcastrike.result.Notice;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Stats;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.Origin;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.wording.ThresholdWords;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The first line of an answer, after its verdict. It would do as the subject of an e-mail.
 *
 * @param quoted the reason whose whole text it holds, if that is short enough
 */
record Headline(String text, Optional<Notice> quoted) {
  /** With the verdict before it, this fits 100 columns. */
  private static final int MAX_LENGTH = 92;

  /** Takes the reasons why a run did not pass, or the warnings of one that did. */
  static Headline of(RunReport report, List<Notice> reasons) {
    String plan = report.info().plan();

    Optional<Notice> first = first(report, reasons);
    if (first.isEmpty() || !Set.of(Verdict.PASSED, Verdict.FAILED).contains(report.verdict())) {
      return new Headline(plan + ": " + general(report), Optional.empty());
    }
    if (report.verdict() == Verdict.FAILED && new Advice(report).wasUnreachable()) {
      String server = report.info().targets().size() > 1 ? "a server" : "the service";
      return new Headline(plan + ": " + server + " could not be reached", Optional.empty());
    }
    Notice reason = first.get();
    String warned =
        report.verdict() == Verdict.FAILED
            ? ""
            : ", with " + (reasons.size() == 1 ? "a warning" : reasons.size() + " warnings");
    String start = plan + warned;
    Optional<ThresholdResult> threshold =
        threshold(report, reason).filter(any -> reason.faults().isEmpty());
    String whole =
        start
            + ": "
            + threshold.map(ThresholdWords::new).map(ThresholdWords::outcome).orElse(reason.text());
    if (CharacterWidth.columns(whole) <= MAX_LENGTH) {
      return new Headline(whole, first);
    }
    Stats all = report.measured();
    boolean severalFailed =
        reason.faults().size() > 1 && reason.faults().getFirst() instanceof Fault.StepFailed;
    Optional<String> gist =
        severalFailed
            ? Optional.of(
                "%s of %s requests failed"
                    .formatted(Formats.count(all.failed()), Formats.count(all.count())))
            : reason.faults().stream().findFirst().flatMap(Headline::gist);
    String vague = plan + ": " + general(report) + warned;
    return new Headline(gist.map(text -> start + ": " + text).orElse(vague), Optional.empty());
  }

  /** The threshold that is furthest beyond its limit comes first, and then one without data. */
  static double rank(ThresholdResult result) {
    return switch (result.state()) {
      case FAILED -> Math.min(0, result.margin().orElse(Double.NEGATIVE_INFINITY));
      case NO_DATA -> 1;
      default -> 2;
    };
  }

  /** Returns the reason that matters most. */
  static Optional<Notice> first(RunReport report, List<Notice> reasons) {
    return reasons.stream()
        .filter(each -> each.kind() != Notice.Kind.ENDED_BY_THRESHOLD)
        .min(
            Comparator.comparingDouble(
                each -> threshold(report, each).map(Headline::rank).orElse(2.0)));
  }

  /** Returns the threshold that a reason is about. */
  static Optional<ThresholdResult> threshold(RunReport report, Notice reason) {
    return report.thresholds().stream()
        .filter(each -> reason.isAbout(Notice.Kind.THRESHOLD, each.expression()))
        .findFirst();
  }

  /** Says in a few words what a fault is, if its sentence can be long. */
  private static Optional<String> gist(Fault fault) {
    return Optional.ofNullable(
        switch (fault) {
          case Fault.StepFailed it -> failed(it.place(), it.failed(), it.total());
          case Fault.IterationsFailed it -> failed(it.place(), it.failed(), it.total());
          case Fault.CheckFailed it -> "a check of the responses failed";
          case Fault.Slowdown it -> name(it.place()) + " became much slower during the run";
          case Fault.Stall it ->
              name(it.place()) + " got no answer for " + Formats.time(it.length());
          case Fault.Hang it -> name(it.place()) + " hung";
          case Fault.ConnectionsLost it -> "connections were lost";
          case Fault.IterationsInterrupted it ->
              "iterations of \"%s\" did not finish in time".formatted(it.scenario());
          case Fault.ArrivalsDropped it ->
              "%s of the load of \"%s\" could not be sent"
                  .formatted(Formats.percent((double) it.dropped() / it.planned()), it.workload());
          case Fault.PaceMissed it -> "the load was lower than planned";
          case Fault.RowsUsedUp it -> "the load was lower than planned";
          default -> null;
        });
  }

  private static String failed(Fault.Place place, long failed, long total) {
    return "%s failed %s of %s times"
        .formatted(name(place), Formats.count(failed), Formats.count(total));
  }

  private static String name(Fault.Place place) {
    return '"' + (place.step().isEmpty() ? place.scenario() : place.step()) + '"';
  }

  private static boolean isOfBusyDrone(Fault fault) {
    return fault instanceof Fault.ThresholdsUndecided
        || (fault instanceof Fault.LoadNotGenerated && !(fault instanceof Fault.DroneShortage));
  }

  private static String general(RunReport report) {
    long own = report.thresholds().stream().filter(each -> each.origin() == Origin.PLAN).count();
    boolean wasBusy = report.faults().stream().anyMatch(Headline::isOfBusyDrone);
    return switch (report.verdict()) {
      case PASSED ->
          switch (Math.clamp(own, 0, 3)) {
            case 0 -> "the plan has no thresholds, and Orca's default ones passed";
            case 1 -> "its threshold passed";
            case 2 -> "both thresholds passed";
            default -> "all %s thresholds passed".formatted(own);
          };
      case FAILED ->
          report.thresholds().stream().anyMatch(each -> each.state() == State.FAILED)
              ? "a threshold failed"
              : "the run did not show that the service works";
      case INVALID ->
          (wasBusy ? "Orca was short of CPU" : "Orca could not generate the load")
              + ", so the service cannot be judged";
      case INCONCLUSIVE -> "some results are missing, and could change the verdict";
      case INTERNAL_ERROR -> "Orca had an internal error";
      case USAGE -> "the test, or the way it was started, has a mistake";
      case NO_QUORUM -> "too few drones joined, so no load was sent";
      case NOT_PREPARED -> "the test could not be prepared, so no load was sent";
      case NOT_COMPLETED -> "the run could not finish";
      case INTERRUPTED -> "the run was stopped by hand, so the result is partial";
      case TERMINATED -> "the run was stopped by the system, so the result is partial";
      case UNKNOWN -> "only a later version of Orca can tell the verdict";
    };
  }
}
