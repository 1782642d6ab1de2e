package io.orcastrike.report.internal.table;

import static io.orcastrike.api.Threshold.Kind.DROPPED;
import static io.orcastrike.api.Threshold.Kind.ERROR_RATE;
import static io.orcastrike.api.Threshold.Kind.FAILED_TIME;
import static io.orcastrike.api.Threshold.Kind.LATENCY;
import static io.orcastrike.api.Threshold.Kind.SLOWDOWN;

import io.orcastrike.api.Threshold;
import io.orcastrike.api.internal.Durations;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.result.ErrorGroup;
import io.orcastrike.result.Notice;
import io.orcastrike.result.ProbeResult;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Stats;
import io.orcastrike.result.SteeringEvent;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.Origin;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.Validity;
import io.orcastrike.result.Verdict;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What every summary of a run says first, in the same words: what was tested, how it went, why, and
 * what to do next. The texts may contain anything that a test or a target wrote.
 */
public record Answer(RunReport report) {
  /** The label of the findings. */
  public static final String FINDING = "Finding";

  private static final int MAX_NOTICES = 5;
  private static final String CHECK_ADDRESS =
      "Check the address in the test, and that its server is running.";
  private static final Set<String> UNREACHABLE =
      Set.of(
          ConnectException.class.getName(),
          NoRouteToHostException.class.getName(),
          UnknownHostException.class.getName());

  /** One part of the answer, whose texts each begin a line. */
  public record Part(String label, List<String> texts) {
    @Override
    public String toString() {
      return label + ": " + String.join("; ", texts);
    }
  }

  /** Returns the verdict as people read it, such as {@code NOT COMPLETED}. */
  public String verdict() {
    return Formats.words(report.verdict());
  }

  /** Says what the verdict means. */
  public String meaning() {
    long own = count(each -> each.origin() == Origin.PLAN);
    return switch (report.verdict()) {
      case PASSED ->
          own == 0
              ? "The plan has no thresholds (limits on time and errors); Orca's default ones"
                  + " passed."
              : "The run kept its thresholds (limits, such as on time and errors)"
                  + (warnings().isEmpty()
                      ? "."
                      : ", with %s.".formatted(Formats.plural(warnings().size(), "warning")));
      case FAILED ->
          hasFailed(any -> true)
              ? "The run broke its thresholds (limits, such as on time and errors)."
              : "The run did not show that the service works.";
      case INVALID ->
          "Orca could not generate this load properly, so the service cannot be judged.";
      case INCONCLUSIVE -> "Some results are missing, and they could change the verdict.";
      case INTERNAL_ERROR -> "Orca had an internal error.";
      case USAGE -> "The test, or the way it was started, has a mistake.";
      case NO_QUORUM -> "Too few drones (the processes that generate the load) joined the run.";
      case NOT_PREPARED -> "The test could not be prepared.";
      case NOT_COMPLETED -> "The run could not finish.";
      case INTERRUPTED -> "The run was stopped by hand, so the result is partial.";
      case TERMINATED -> "The run was stopped by the system, so the result is partial.";
      case UNKNOWN -> "Only a later version of Orca can tell the verdict.";
    };
  }

  /** Returns the parts that have something to say, in order. */
  public List<Part> parts() {
    List<Part> parts = new ArrayList<>();
    parts.add(new Part("Load", load()));
    parts.add(new Part("Result", result()));
    parts.addAll(notices("Why", this::isCause));
    parts.addAll(warnings());
    report.findings().forEach(each -> parts.add(new Part(FINDING, each.text().lines().toList())));
    parts.add(new Part("Next", next()));
    parts.removeIf(part -> part.texts.isEmpty());
    return parts;
  }

  /** Returns the warnings that belong beside the verdict. */
  public List<Part> warnings() {
    return notices("Warning", each -> !isCause(each));
  }

  /** If thresholds failed a run, solving Orca's own problems would not make it pass. */
  private boolean isCause(Notice reason) {
    boolean isDecided = report.verdict() == Verdict.FAILED && hasFailed(any -> true);
    return !report.warnings().contains(reason)
        && !(isDecided && Set.of(Notice.Kind.DRONE, Notice.Kind.TARGET).contains(reason.kind()));
  }

  /** Returns the whole answer as plain lines. */
  public List<String> lines() {
    List<String> lines = new ArrayList<>(List.of(verdict() + ": " + meaning()));
    parts().forEach(part -> lines.add(part.toString()));
    return lines;
  }

  /** Returns a part for each of the first selected reasons. */
  private List<Part> notices(String label, Predicate<Notice> selected) {
    List<Notice> all = report.reasons().stream().filter(selected).toList();
    List<Part> parts = new ArrayList<>();
    for (Notice each : all.subList(0, Math.min(all.size(), MAX_NOTICES))) {
      parts.add(
          new Part(
              label,
              Stream.of(each.text(), each.explanation() + onset(each))
                  .filter(text -> !text.isEmpty())
                  .toList()));
    }
    if (all.size() > MAX_NOTICES) {
      parts.add(
          new Part(
              label, List.of("and %s more in result.json".formatted(all.size() - MAX_NOTICES))));
    }
    return parts;
  }

  /** Says when, and under what load, the threshold of a reason first failed. */
  private String onset(Notice reason) {
    return report.thresholds().stream()
        .filter(each -> reason.isAbout(Notice.Kind.THRESHOLD, each.expression()))
        .filter(each -> each.state() == State.FAILED && each.firstFailedAt().isPresent())
        .map(each -> each.metric() + " " + new ThresholdRow(each).breachText())
        .map(text -> reason.explanation().isEmpty() ? text : "; " + text)
        .findFirst()
        .orElse("");
  }

  private List<String> load() {
    Validity validity = report.validity();
    if (validity == Validity.NO_LOAD) {
      return List.of();
    }
    List<String> load = new ArrayList<>(report.info().load());
    if (!report.info().targets().isEmpty()) {
      load.add("sent to " + String.join(", ", report.info().targets()));
    }
    if (report.info().pauseScale() != 1) {
      load.add("with all pauses multiplied by " + Formats.exact(report.info().pauseScale()));
    }
    if (report.steering().stream().anyMatch(SteeringEvent::accepted)) {
      load.add("but it was changed by hand during the run");
    }
    Duration loaded =
        report.rates().warmUpEnd().orElse(Duration.ZERO).plus(report.rates().loadTime());
    boolean wasShort = loaded.compareTo(report.info().planned()) < 0;
    if ((validity == Validity.PARTIAL && wasShort) || report.iterationTotals().notReached() > 0) {
      load.add(
          "but it ended early, at %s, so the rest of that load was not tested"
              .formatted(Formats.clock(report.elapsed().toSeconds())));
    }
    return List.copyOf(load);
  }

  private List<String> result() {
    Stats all = report.measured();
    if (all.count() == 0) {
      return List.of();
    }
    StringBuilder text = new StringBuilder(Formats.plural(all.count(), "request"));
    text.append(
        all.failed() == 0
            ? ", no errors"
            : ", %s failed (%s)"
                .formatted(
                    Formats.count(all.failed()), Formats.percent(all.errorRate().orElseThrow())));
    all.timesMicros()
        .percentile(95)
        .ifPresent(
            p95 ->
                text.append(
                    "; 95%% of %s took at most %s ms (p95)"
                        .formatted(
                            all.failed() == 0 ? "them" : "the successful ones",
                            Formats.millis(p95))));
    long unsent =
        all.children().stream()
            .flatMap(scenario -> scenario.children().stream())
            .filter(each -> each.kind() == Stats.Kind.UNNAMED)
            .mapToLong(each -> each.failed() - each.failureTimesMicros().count())
            .sum();
    return unsent == 0
        ? List.of(text.toString())
        : List.of(
            text.toString(),
            "these include %s outside of a request, each counted as a failed request"
                .formatted(Formats.plural(unsent, "failure")));
  }

  /** Says what to do. The reasons of the other verdicts say that themselves. */
  private List<String> next() {
    return switch (report.verdict()) {
      case PASSED -> List.of(afterPass());
      case FAILED -> afterFailure();
      case INVALID -> List.of("Do not rely on these figures. Fix the cause above, and run again.");
      case INCONCLUSIVE -> List.of("Check the machines that generate the load, and run again.");
      default -> List.of();
    };
  }

  private String afterPass() {
    if (!warnings().isEmpty()) {
      return "Decide whether you can accept what the %s."
          .formatted(warnings().size() == 1 ? "warning says" : "warnings say");
    }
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
    if (timedOut || hasFailed(steps.isEmpty() ? Threshold.Kind::measuresSpeed : slow::contains)) {
      steps.add(
          !report.findings().isEmpty()
              ? "Start with the first finding; the report has the evidence."
              : useProbes()
                  .orElse(
                      "Compare the report's charts of the service with those of the requests."));
    }
    return steps.isEmpty() ? List.of("Fix the cause above, and run again.") : steps;
  }

  private String afterError(ErrorGroup commonest) {
    if (UNREACHABLE.contains(commonest.key().type())) {
      return neverSucceeded()
          ? CHECK_ADDRESS
          : "Check that address, and look in the service's log for a crash or a restart.";
    }
    return commonest.key().status() == 0
        ? "Repeat a failed iteration with orca check, to see what it sent and received."
        : "Look for these errors in the log of the server that sent them.";
  }

  private boolean neverSucceeded() {
    return report.measured().succeeded() + report.warmUp().succeeded() == 0;
  }

  /** Returns the advice for a slow run, unless a probe has already watched it. */
  public Optional<String> useProbes() {
    return report.probes().stream().anyMatch(ProbeResult::hasData)
        ? Optional.empty()
        : Optional.of(
            "To see what the service was waiting for, run again with --jvm and --database"
                + " (in Java: JvmProbe and PostgresProbe).");
  }

  private boolean hasFailed(Predicate<Threshold.Kind> kind) {
    return count(each -> each.state() == State.FAILED && kind.test(each.kind())) > 0;
  }

  private long count(Predicate<ThresholdResult> selected) {
    return report.thresholds().stream().filter(selected).count();
  }
}
