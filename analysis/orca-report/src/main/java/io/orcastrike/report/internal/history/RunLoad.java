package io.orcastrike.report.internal.history;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.core.internal.text.TextClipper;
import io.orcastrike.report.internal.format.SelectionWords;
import io.orcastrike.result.RunInfo;
import io.orcastrike.result.RunReport;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * What must be equal for a baseline to compare two runs of a plan.
 *
 * @param settings sorted by the names that people read
 */
public record RunLoad(Map<String, String> settings) {
  private static final int MAX_SHOWN = 60;

  /** Returns the load of a run, without the ignored parameters. */
  public static RunLoad of(RunReport report, Set<String> ignored) {
    RunInfo info = report.info();
    Map<String, String> settings = new TreeMap<>();
    info.parameters().forEach((name, value) -> settings.put("parameter " + name, value));
    ignored.forEach(name -> settings.remove("parameter " + name));
    settings.put("duration", Formats.duration(info.planned()));
    settings.put("scale", Formats.exact(info.scale()));
    settings.put("pause scale", Formats.exact(info.pauseScale()));
    settings.put("selection", SelectionWords.of(info));
    settings.put("workloads", String.join(", ", new TreeSet<>(report.workloads().keySet())));
    return new RunLoad(settings);
  }

  /** Describes each setting that differs from an earlier load. */
  public List<String> changesFrom(RunLoad before) {
    return Stream.concat(settings.keySet().stream(), before.settings.keySet().stream())
        .distinct()
        .filter(name -> !Objects.equals(settings.get(name), before.settings.get(name)))
        .map(
            name -> "the %s changed from %s to %s".formatted(name, before.shown(name), shown(name)))
        .toList();
  }

  private String shown(String name) {
    return TextClipper.name(settings.getOrDefault(name, "unset"), MAX_SHOWN);
  }
}
