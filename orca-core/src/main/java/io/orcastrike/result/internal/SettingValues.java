package io.orcastrike.result.internal;

import io.orcastrike.result.RunInfo;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The values of a run's {@linkplain Setting settings}. They are text, so a new setting changes no
 * message and no stored form.
 *
 * <p>Immutable.
 *
 * @param given the values that are not the usual ones, sorted by key
 */
public record SettingValues(Map<String, List<String>> given) {
  public static final SettingValues USUAL = new SettingValues(Map.of());

  /**
   * Copies the map.
   *
   * @throws IllegalArgumentException if a value is malformed
   */
  public SettingValues {
    Map<String, List<String>> copy = new TreeMap<>();
    given.forEach((key, texts) -> copy.put(key, List.copyOf(texts)));
    for (Setting<?> setting : Setting.ALL) {
      var _ = Optional.ofNullable(copy.get(setting.key())).map(setting.decode()); // to fail early
    }
    given = Collections.unmodifiableMap(copy);
  }

  public static SettingValues of(RunInfo run) {
    return new SettingValues(((RunInfoData) run).settings());
  }

  public <T> T get(Setting<T> setting) {
    List<String> texts = given.get(setting.key());
    return texts == null ? setting.usual() : setting.decode().apply(texts);
  }

  public <T> SettingValues with(Setting<T> setting, T value) {
    Map<String, List<String>> changed = new TreeMap<>(given);
    changed.remove(setting.key());
    if (!value.equals(setting.usual())) {
      changed.put(setting.key(), setting.encode().apply(value));
    }
    return new SettingValues(changed);
  }

  /** Describes a setting's value to people. */
  public <T> String words(Setting<T> setting) {
    return setting.words().apply(get(setting));
  }

  /** Says why this release cannot plan the load, if it would have to ignore a setting. */
  public Optional<String> refusal() {
    return laterKeys().findFirst().map("the setting \"%s\" needs a later Orca"::formatted);
  }

  /** Returns the table of settings, and then those of a later release that any of these have. */
  public static List<Setting<?>> table(List<SettingValues> runs) {
    Stream<String> later = runs.stream().flatMap(SettingValues::laterKeys).distinct();
    return Stream.concat(Setting.ALL.stream(), later.map(Setting::later)).toList();
  }

  private Stream<String> laterKeys() {
    return given.keySet().stream()
        .filter(key -> Setting.ALL.stream().map(Setting::key).noneMatch(key::equals));
  }
}
