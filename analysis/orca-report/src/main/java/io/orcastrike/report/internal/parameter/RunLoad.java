package io.orcastrike.report.internal.parameter;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.core.internal.text.TextClipper;
import io.orcastrike.result.RunInfo;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.internal.Setting;
import io.orcastrike.result.internal.SettingValues;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The load that a run was given. A baseline compares two runs of a plan only if it is equal. */
public record RunLoad(
    Map<String, String> parameters,
    Duration duration,
    SettingValues settings,
    List<String> workloads) {
  private static final int MAX_SHOWN = 60;

  /** The digest has these even if they have their usual values. */
  private static final List<Setting<?>> FIRST_SETTINGS =
      List.of(Setting.SCALE, Setting.PAUSE_SCALE, Setting.ONLY);

  /** Returns the load of a run, without the ignored parameters, secrets and random ports. */
  public static RunLoad of(RunReport report, Set<String> ignored) {
    RunInfo info = report.info();
    Map<String, String> parameters = ComparedParameters.of(info, ignored);
    List<String> workloads = report.workloads().keySet().stream().sorted().toList();
    return new RunLoad(parameters, info.planned(), SettingValues.of(info), workloads);
  }

  /** Returns the load of a run, without any parameter. */
  public static RunLoad apartFromParameters(RunReport report) {
    return of(report, report.info().parameters().keySet());
  }

  /** Tells whether two runs have the same {@link #canonical} load. */
  public static boolean isSame(RunReport one, RunReport other, Set<String> ignored) {
    return of(one, ignored).canonical().equals(of(other, ignored).canonical());
  }

  /**
   * Returns the values as text for a digest, which does not change when messages are reworded, or
   * when Orca gains a setting. The workloads are left out, because a run that ends before its load
   * starts reports none.
   */
  public String canonical() {
    List<Object> values = new ArrayList<>(List.of(parameters, duration));
    Map<String, List<String>> others = new TreeMap<>(settings.given());
    for (Setting<?> setting : FIRST_SETTINGS) {
      values.add(settings.get(setting));
      others.remove(setting.key());
    }
    values.addAll(others.entrySet());
    return values.toString();
  }

  /** Describes each setting that differs from an earlier load. */
  public List<String> changesFrom(RunLoad before) {
    Map<String, String> from = before.words();
    Map<String, String> to = words();
    return Stream.concat(to.keySet().stream(), from.keySet().stream())
        .distinct()
        .filter(name -> !Objects.equals(from.get(name), to.get(name)))
        .map(
            name ->
                "the %s changed from %s to %s".formatted(name, shown(from, name), shown(to, name)))
        .toList();
  }

  /** Returns the values in words, sorted by the names that people read. */
  private Map<String, String> words() {
    Map<String, String> words = new TreeMap<>();
    parameters.forEach((name, value) -> words.put("parameter " + name, value));
    words.put("duration", Formats.duration(duration));
    SettingValues.table(List.of(settings))
        .forEach(setting -> words.put(setting.label(), settings.words(setting)));
    words.put("workloads", String.join(", ", workloads));
    return words;
  }

  private static String shown(Map<String, String> settings, String name) {
    return TextClipper.name(settings.getOrDefault(name, "unset"), MAX_SHOWN);
  }
}
