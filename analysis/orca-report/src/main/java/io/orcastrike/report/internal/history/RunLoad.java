package io.orcastrike.report.internal.history;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.core.internal.text.TextClipper;
import io.orcastrike.report.internal.format.SelectionWords;
import io.orcastrike.report.internal.parameter.ComparedParameters;
import io.orcastrike.result.RunInfo;
import io.orcastrike.result.RunReport;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** What must be equal for a baseline to compare two runs of a plan. */
public record RunLoad(
    Map<String, String> parameters,
    Duration duration,
    double scale,
    double pauseScale,
    List<String> only,
    List<String> workloads) {
  private static final int MAX_SHOWN = 60;

  /** Returns the load of a run, without the ignored parameters, secrets and random ports. */
  public static RunLoad of(RunReport report, Set<String> ignored) {
    RunInfo info = report.info();
    Map<String, String> parameters = ComparedParameters.of(info, ignored);
    List<String> workloads = report.workloads().keySet().stream().sorted().toList();
    return new RunLoad(
        parameters, info.planned(), info.scale(), info.pauseScale(), info.only(), workloads);
  }

  /**
   * Returns the values as text for a digest, which does not change when messages are reworded. The
   * workloads are left out, because a run that ends before its load starts reports none.
   */
  String canonical() {
    return List.of(parameters, duration, scale, pauseScale, only).toString();
  }

  /** Describes each setting that differs from an earlier load. */
  public List<String> changesFrom(RunLoad before) {
    Map<String, String> from = before.settings();
    Map<String, String> to = settings();
    return Stream.concat(to.keySet().stream(), from.keySet().stream())
        .distinct()
        .filter(name -> !Objects.equals(from.get(name), to.get(name)))
        .map(
            name ->
                "the %s changed from %s to %s".formatted(name, shown(from, name), shown(to, name)))
        .toList();
  }

  /** Returns the values in words, sorted by the names that people read. */
  private Map<String, String> settings() {
    Map<String, String> settings = new TreeMap<>();
    parameters.forEach((name, value) -> settings.put("parameter " + name, value));
    settings.put("duration", Formats.duration(duration));
    settings.put("scale", Formats.exact(scale));
    settings.put("pause scale", Formats.exact(pauseScale));
    settings.put("selection", SelectionWords.of(only));
    settings.put("workloads", String.join(", ", workloads));
    return settings;
  }

  private static String shown(Map<String, String> settings, String name) {
    return TextClipper.name(settings.getOrDefault(name, "unset"), MAX_SHOWN);
  }
}
