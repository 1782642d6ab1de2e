package io.orcastrike.report.compare;

import io.orcastrike.api.Selector;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.compare.Comparison.Change;
import io.orcastrike.report.compare.SharedScenario.Omission;
import io.orcastrike.report.compare.SharedScenario.Resized;
import io.orcastrike.report.internal.format.Subjects;
import io.orcastrike.result.RunReport;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Words what {@link RunComparer} and {@link SharedScenario} find. */
final class ComparisonWording {
  static final String NO_SHARED_SCENARIO = "the runs have no measured scenario in common";
  static final String MIXED_LOADS = "the runs of one side differ in scale, duration or workloads";
  static final String MIXED_VERDICTS = "some of the later runs failed their thresholds";
  static final String WIDE_ALLOWANCE =
      "Too few or erratic times leave p95 with a wide allowance, or none. Run longer.";

  private ComparisonWording() {}

  static String mismatch(String settings, String one, String other) {
    return "cannot compare runs of different %s: %s and %s".formatted(settings, one, other);
  }

  static String noVerdict(RunReport run) {
    String why = run.reasons().isEmpty() ? "" : ": " + run.reasons().getFirst();
    return "run %s was %s%s".formatted(run.info().runId(), Formats.words(run.verdict()), why);
  }

  static String frozen(RunReport run) {
    return "Orca was late too often in run " + run.info().runId();
  }

  static String busier(RunReport run, UsualLag usual) {
    if (UsualLag.wasFrozen(run)) {
      return frozen(run);
    }
    return "the machine was much busier: Orca's mean lag was %s (before: %s)"
        .formatted(
            Formats.timeOfMillis(UsualLag.meanMicros(run) / 1e3),
            Formats.timeOfMillis(usual.micros() / 1e3));
  }

  static String incomplete(RunReport run) {
    return "run %s is incomplete: data is missing".formatted(run.info().runId());
  }

  static String endedEarly(RunReport run) {
    return "run %s failed and ended early".formatted(run.info().runId());
  }

  static String figure(Change change, List<Selector> among) {
    return change.figure() + " of " + Subjects.words(change.key(), among);
  }

  /** Says which figures were left out and why, in one sentence for each kind of omission. */
  static List<String> omissions(List<SharedScenario> scenarios) {
    Map<Omission, List<String>> names = new LinkedHashMap<>();
    for (SharedScenario scenario : scenarios) {
      for (Omission omission : scenario.omissions()) {
        names.computeIfAbsent(omission, _ -> new ArrayList<>()).add(scenario.name());
      }
    }
    return names.entrySet().stream()
        .map(each -> omission(each.getKey(), String.join(", ", each.getValue())))
        .toList();
  }

  private static String omission(Omission omission, String scenarios) {
    String throughput = "The throughput of %s was not compared: ".formatted(scenarios);
    String requests = "The requests of %s were compared only step by step: ".formatted(scenarios);
    String timing = "the runs differ in duration or warm-up.";
    return switch (omission) {
      case THROUGHPUT_FOR_LOAD -> throughput + "the load or a parameter differs.";
      case THROUGHPUT_FOR_TIMING -> throughput + timing;
      case REQUESTS_FOR_MIX -> requests + "the mix of steps differs.";
      case REQUESTS_FOR_TIMING -> requests + timing;
    };
  }

  /** Describes a few answers that changed in size, those that shrank most first. */
  static List<String> resizedAnswers(List<SharedScenario> scenarios, List<Selector> among) {
    return scenarios.stream()
        .flatMap(scenario -> scenario.resizedAnswers().stream())
        .sorted(Comparator.comparingDouble(each -> each.is() / each.was()))
        .limit(ChangeOrder.MAX_NAMED)
        .map(each -> resized(each, among))
        .toList();
  }

  private static String resized(Resized size, List<Selector> among) {
    return "the answers of %s %s from %s to %s; the result holds only if that is intended"
        .formatted(
            Subjects.words(size.step(), among),
            size.is() < size.was() ? "shrank" : "grew",
            Formats.bytes(Math.round(size.was())),
            Formats.bytes(Math.round(size.is())));
  }
}
