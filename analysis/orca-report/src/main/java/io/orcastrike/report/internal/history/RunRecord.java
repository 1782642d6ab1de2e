package io.orcastrike.report.internal.history;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.core.internal.text.TextClipper;
import io.orcastrike.report.compare.BaselineResult;
import io.orcastrike.report.compare.Comparison.Outcome;
import io.orcastrike.report.compare.Conclusion;
import io.orcastrike.result.RunInfo;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/**
 * What the history keeps of a run.
 *
 * @param reason the headline of the run's answer
 * @param labels versions and tags, by the names that the page shows
 */
public record RunRecord(
    String runId,
    Instant startedAt,
    Result result,
    String reason,
    Map<String, String> labels,
    List<Measure> measures) {
  private static final Instant LATEST = Instant.parse("9999-12-31T00:00:00Z");
  private static final double MAX_FIGURE = 1e100;

  /** How a run fared, against its thresholds and the baseline. */
  public enum Result {
    PASSED,
    BETTER,
    WORSE,
    FAILED,
    /** It was accepted as the new level. */
    ACCEPTED,
    /** It says nothing about the target, or could not be compared. */
    NOT_JUDGED;

    public String words() {
      return Formats.words(this);
    }
  }

  /** Returns the record of a run. */
  public static RunRecord of(Conclusion run, String reason) {
    RunReport report = run.report();
    boolean accepted =
        run.baseline()
            .filter(it -> it.accepted() && it.storage() == BaselineResult.Storage.STORED)
            .isPresent();
    RunInfo info = report.info();
    Map<String, String> labels = new LinkedHashMap<>();
    new TreeMap<>(info.tags()).forEach((name, value) -> labels.put("tag " + name, value));
    labels.put("test", info.test());
    labels.put("Orca", info.orcaVersion());
    labels.put("Java", info.javaVersion());
    Verdict outcome = run.runOutcome();
    Result result;
    if (outcome == Verdict.PASSED) {
      result =
          switch (run.baseline().flatMap(BaselineResult::outcome).orElse(Outcome.NOISE)) {
            case NOISE -> Result.PASSED;
            case BETTER -> Result.BETTER;
            case WORSE -> Result.WORSE;
            case NOT_COMPARABLE -> Result.NOT_JUDGED;
          };
    } else {
      result = outcome == Verdict.FAILED ? Result.FAILED : Result.NOT_JUDGED;
    }
    return new RunRecord(
        info.runId(),
        info.startedAt(),
        accepted ? Result.ACCEPTED : result,
        TextClipper.clip(reason, 200),
        labels,
        Measure.of(report, run.comparison()));
  }

  /** Returns the record with the figures of more subjects, which it takes from its run's report. */
  public RunRecord with(List<String> subjects, RunReport report) {
    Stream<Measure> more =
        Measure.ofSubjects(
            report, it -> subjects.contains(it) && measure(Measure.Kind.ERRORS, it).isEmpty());
    return new RunRecord(
        runId, startedAt, result, reason, labels, Stream.concat(measures.stream(), more).toList());
  }

  /** Tells whether its time and figures can be those of a run, and so fit on a chart. */
  boolean fitsCharts() {
    return !startedAt.isBefore(Instant.EPOCH)
        && startedAt.isBefore(LATEST)
        && measures.stream()
            .flatMapToDouble(each -> DoubleStream.of(each.value(), each.allowed().orElse(0)))
            .noneMatch(figure -> Math.abs(figure) > MAX_FIGURE);
  }

  public String label(String name) {
    return labels.getOrDefault(name, "");
  }

  public Optional<Measure> measure(Measure.Kind kind, String subject) {
    return measures.stream()
        .filter(each -> each.kind() == kind && each.subject().equals(subject))
        .findFirst();
  }
}
