package io.orcastrike.result.internal.wording;

import static io.orcastrike.result.internal.wording.FaultWording.quote;

import io.orcastrike.api.Threshold;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.result.Fault;
import io.orcastrike.result.Load;
import io.orcastrike.result.Remark;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.internal.wording.Breach.Topic;
import java.time.Duration;
import java.util.Optional;

/**
 * The first line of a run that broke a threshold: the situation, the worst breach, and the worst of
 * another topic.
 */
record FailureHeadline(RunReport report, Breaches breaches, Failures failures) {
  private sealed interface Situation {}

  private record DueToTest(TestFault fault) implements Situation {}

  private record Unreachable() implements Situation {}

  private record Hung() implements Situation {}

  private record Abandoned(Fault.UsersLeft users) implements Situation {}

  private record Stalled(Fault.Stall stall, boolean recovered) implements Situation {}

  /** There were errors that the test could have caused as well as the service. */
  private record BlameUnclear() implements Situation {}

  /** From some time on, every request failed. */
  private record Outage(Load load, Duration since) implements Situation {}

  private record LimitBroken(Breach breach) implements Situation {}

  String text() {
    Breach first = breaches.all().getFirst();
    if (Breach.isRecovery(first.result())) { // its errors and its slowness are one outage
      return new DisruptionWording(report).ofFailure(first.result())
          + breaches.failed().stream()
              .filter(each -> each.topic() == Topic.DATA && !isOfSameTrouble(each, first))
              .findFirst()
              .map(it -> ", and " + it.clause())
              .orElse("");
    }
    Situation situation = situation(first);
    String rest =
        second(first)
            .map(it -> ", and " + it.clause())
            .orElse(
                situation instanceof BlameUnclear && failures.wereBetweenRequests()
                    ? ", but no request failed"
                    : "");
    return lead(situation, when(first))
        + ": "
        + first.clause()
        + rest
        + new DisruptionWording(report).whileRunning(first);
  }

  private static boolean isOfSameTrouble(Breach other, Breach recovery) {
    return Breach.isRecovery(other.result())
        || (other.result().kind() == Threshold.Kind.CHECK_RATE
            && ThresholdResults.lastTrouble(recovery.result())
                .map(Remark.LastTrouble::subject)
                .equals(other.result().subject()));
  }

  private Situation situation(Breach first) {
    if (!first.hasFailed()) {
      return new DueToTest(TestFault.NOT_JUDGED);
    }
    if (failures.wasUnreachable()) {
      return new Unreachable();
    }
    if (first.fault().orElse(null) instanceof Fault.Hang) {
      return new Hung();
    }
    Optional<Fault.UsersLeft> users = first.usersWhoLeft();
    if (users.isPresent()) {
      return new Abandoned(users.get());
    }
    Optional<TestFault> ofTest = TestFault.of(first);
    if (ofTest.isPresent()) {
      return new DueToTest(ofTest.get());
    }
    Optional<Fault.Stall> stall = first.period().flatMap(Period::stall);
    if (stall.isPresent() && first.failedInPart() && first.waited().isEmpty()) {
      return new Stalled(stall.get(), first.period().orElseThrow().recovered());
    }
    if (failures.blameNeither(first)) {
      return new BlameUnclear();
    }
    Optional<Outage> outage =
        first.period().flatMap(it -> it.outage(report).map(since -> new Outage(it.load(), since)));
    if (first.topic() == Topic.ERRORS && outage.isPresent()) {
      return outage.get();
    }
    return new LimitBroken(first);
  }

  private String lead(Situation situation, String when) {
    String plan = report.info().plan();
    return switch (situation) {
      case DueToTest(TestFault fault) -> fault.lead(plan, when);
      case Unreachable() ->
          "%s%s could not be reached"
              .formatted(report.info().targets().size() > 1 ? "a server of " : "", plan);
      case Hung() -> "%s hung at %s".formatted(plan, report.info().peak());
      case Abandoned(Fault.UsersLeft users) ->
          "%s users of %s left %s"
              .formatted(
                  FaultWording.of(users.left(), users.total()), quote(users.workload()), plan);
      case Stalled(Fault.Stall stall, boolean recovered) ->
          "%s answered %s for %s, from %s%s"
              .formatted(
                  plan,
                  report.workloads().size() > 1 // the others may have got answers
                      ? "no request of " + quote(stall.workload())
                      : "nothing",
                  Formats.time(stall.length()),
                  Period.clock(stall.since()),
                  recovered ? Period.RECOVERED : "");
      case BlameUnclear() -> "the run of %s had failures %s".formatted(plan, when);
      case Outage(Load load, Duration since) ->
          "%s had errors%s, and no request succeeded after %s"
              .formatted(plan, load.equals(Load.NONE) ? "" : " at " + load, Period.clock(since));
      case LimitBroken(Breach breach) ->
          "%s %s%s %s".formatted(plan, verb(breach), onDrone(breach), when);
    };
  }

  private String onDrone(Breach breach) {
    return report.faults(Fault.DroneApart.class).stream()
        .filter(
            it ->
                breach.topic() == (it instanceof Fault.DroneSlowAlone ? Topic.SPEED : Topic.ERRORS))
        .filter(it -> breach.worst().step().stream().allMatch(it.place().step()::equals))
        .map(it -> " on drone " + it.drone())
        .findFirst()
        .orElse("");
  }

  private static String verb(Breach breach) {
    return switch (breach.topic()) {
      case ERRORS -> "had errors";
      case SPEED -> "was too slow";
      case DATA ->
          switch (breach.result().kind()) {
            case CHECK_RATE ->
                ThresholdResults.isOfLeaks(breach.result()) ? "leaked data" : "failed a check";
            case REDIRECTED -> "redirected its users";
            default -> "had wrong data";
          };
      case OTHER -> "missed a limit";
    };
  }

  /**
   * Returns the load, and the period unless that was the whole run or is in the clause. The clause
   * of a fault does not name its threshold's disruption, so this does.
   */
  private String when(Breach first) {
    Optional<String> during = first.result().during().filter(_ -> first.fault().isPresent());
    if (during.isPresent()) {
      return "during " + quote(during.get());
    }
    return first
        .period()
        .filter(it -> !it.isWholeRun() && (first.waited().isEmpty() || !it.bursts().isEmpty()))
        .map(it -> it.textWithLoad(report.info().peak()))
        .orElse("at " + report.info().peak());
  }

  private Optional<Breach> second(Breach first) {
    return breaches.failed().stream()
        .filter(each -> each.topic() != first.topic() && each.topic() != Topic.OTHER)
        .findFirst();
  }
}
