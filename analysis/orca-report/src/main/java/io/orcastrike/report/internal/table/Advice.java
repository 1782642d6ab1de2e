package io.orcastrike.report.internal.table;

import static io.orcastrike.api.Threshold.Kind.DROPPED;
import static io.orcastrike.api.Threshold.Kind.ERROR_RATE;
import static io.orcastrike.api.Threshold.Kind.FAILED_TIME;
import static io.orcastrike.api.Threshold.Kind.LATENCY;
import static io.orcastrike.api.Threshold.Kind.SLOWDOWN;

import io.orcastrike.api.Inspection;
import io.orcastrike.api.Threshold;
import io.orcastrike.api.internal.Durations;
import io.orcastrike.result.ErrorGroup;
import io.orcastrike.result.Fault;
import io.orcastrike.result.ProbeResult;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Stats;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.Origin;
import io.orcastrike.result.ThresholdResult.State;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Says what to do next after a run, besides the advice that its reasons bring. */
record Advice(RunReport report) {
  private static final String CHECK_ADDRESS =
      "Check the address in the test, and that its server is running.";
  private static final Set<String> UNREACHABLE =
      Set.of(
          ConnectException.class.getName(),
          NoRouteToHostException.class.getName(),
          UnknownHostException.class.getName());

  List<String> steps() {
    return switch (report.verdict()) {
      case PASSED -> report.reasons().isEmpty() ? List.of(afterPass()) : afterWarnings();
      case FAILED -> afterFailure();
      case INVALID ->
          unlessAdvised("Do not rely on these figures. Fix the cause above, and run again.");
      case INCONCLUSIVE ->
          unlessAdvised("Check the machines that generate the load, and run again.");
      case UNKNOWN -> List.of("Open the result with the version of Orca that wrote it.");
      default -> List.of();
    };
  }

  /** Tells whether nothing succeeded, and every error was a failure to connect. */
  boolean wasUnreachable() {
    return neverSucceeded()
        && !report.errors().isEmpty()
        && report.errors().stream().allMatch(each -> UNREACHABLE.contains(each.key().type()));
  }

  private List<String> afterWarnings() {
    Optional<Duration> since =
        report.reasons().stream()
            .flatMap(each -> each.faults().stream())
            .flatMap(each -> since(each).stream())
            .min(Duration::compareTo);
    if (since.isPresent()) {
      LocalTime time =
          LocalTime.ofInstant(report.info().startedAt().plus(since.get()), ZoneOffset.UTC);
      return List.of(
          String.format(Locale.ROOT, "Look in the service's log, from %tT UTC on.", time));
    }
    return unlessAdvised(
        "Decide whether you can accept what the %s."
            .formatted(report.reasons().size() == 1 ? "warning says" : "warnings say"));
  }

  private static Optional<Duration> since(Fault fault) {
    return switch (fault) {
      case Fault.StepFailed it -> it.since();
      case Fault.IterationsFailed it -> it.since();
      case Fault.Slowdown it -> Optional.of(it.since());
      case Fault.Stall it -> Optional.of(it.since());
      default -> Optional.empty();
    };
  }

  private List<String> unlessAdvised(String general) {
    return report.reasons().stream().allMatch(each -> each.advice().isEmpty())
        ? List.of(general)
        : List.of();
  }

  private String afterPass() {
    return count(each -> each.origin() == Origin.PLAN) == 0
        ? "Add thresholds to the plan, such as"
            + " .threshold(p95().eachRequest().below(ofMillis(500)).over(ofSeconds(10)))."
        : "To search for the highest load that still passes, use orca find.";
  }

  private List<String> afterFailure() {
    List<String> steps = new ArrayList<>();
    Stats all = report.measured();
    boolean hasErrors = hasFailed(kind -> kind == ERROR_RATE || kind == FAILED_TIME);
    boolean timedOut = hasErrors && 2 * all.timeouts() > all.failed();
    if (timedOut && neverSucceeded()) {
      steps.add(CHECK_ADDRESS); // a firewall that drops packets looks like a service that hangs
    }
    if (hasErrors && !timedOut) {
      double warmUpEnd = report.rates().warmUpEnd().map(Durations::seconds).orElse(0.0);
      report.errors().stream()
          .filter(each -> each.lastAt().toSeconds() >= warmUpEnd)
          .findFirst()
          .map(this::afterError)
          .ifPresent(steps::add);
    }
    // Errors alone make a throughput or failedTime fail, and say nothing about speed.
    Set<Threshold.Kind> slow = Set.of(LATENCY, SLOWDOWN, DROPPED);
    boolean hung = !report.faults(Fault.Hang.class).isEmpty();
    if (timedOut
        || hung
        || hasFailed(steps.isEmpty() ? Inspection::measuresSpeed : slow::contains)) {
      steps.add(
          !new Answer(report).causes().isEmpty()
              ? "Start with the cause above. The report's findings have the evidence."
              : useProbes().orElseGet(this::withoutCause));
    }
    if (hasFailed(kind -> kind == Threshold.Kind.CHECK_RATE)) {
      steps.add(
          "Run orca check --once. If the check passes there, it fails only under load or for some"
              + " data.");
    }
    if (hasFailed(kind -> kind == Threshold.Kind.LOST_CONNECTIONS)) {
      steps.add("Look in the service's log for a restart, a timeout or a limit on connections.");
    }
    if (hasFailed(kind -> kind == Threshold.Kind.LEDGER)) {
      steps.add("Look for those ids in the service's log.");
    }
    if (steps.isEmpty() && count(each -> each.state() == State.NO_DATA) > 0) {
      steps.add("Check that the test records what the threshold names, and run again.");
    }
    return steps.isEmpty() ? unlessAdvised("Fix the cause above, and run again.") : steps;
  }

  /** Returns the advice for a slow run in which the probes found no cause. */
  private String withoutCause() {
    return !PlaceTable.of(report).isEmpty()
        ? "The probes found no cause. Read the report's table of places with the most threads, or"
            + " run twice as long for more thread dumps."
        : "Compare the report's charts of the service with those of the requests.";
  }

  private String afterError(ErrorGroup commonest) {
    if (UNREACHABLE.contains(commonest.key().type())) {
      return neverSucceeded()
          ? CHECK_ADDRESS
          : "Check that address, and look in the service's log for a crash or a restart.";
    }
    if (commonest.key().status() / 100 == 2) {
      return "The server reported success, so start with what the error says about its answer.";
    }
    return commonest.key().status() == 0
        ? "Repeat a failed iteration with orca check, to see what it sent and received."
        : "Look for these errors in the log of the server that sent them.";
  }

  private boolean neverSucceeded() {
    return report.measured().succeeded() + report.warmUp().succeeded() == 0;
  }

  /** Returns the advice for a slow run, unless a probe has already watched it. */
  Optional<String> useProbes() {
    return report.probes().stream().anyMatch(ProbeResult::hasData)
        ? Optional.empty()
        : Optional.of(
            "To find the cause, run again with the JVM and database probes. On the command line,"
                + " add --jvm and --database.");
  }

  private boolean hasFailed(Predicate<Threshold.Kind> kind) {
    return count(each -> each.state() == State.FAILED && kind.test(each.kind())) > 0;
  }

  private long count(Predicate<ThresholdResult> selected) {
    return report.thresholds().stream().filter(selected).count();
  }
}
