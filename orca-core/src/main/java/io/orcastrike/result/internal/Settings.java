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
public record Settings(Map<String, List<String>> given) {
  public static final Settings USUAL = new Settings(Map.of());

  /**
   * Copies the map.
   *
   * @throws IllegalArgumentException if a value is malformed
   */
  public Settings {
    Map<String, List<String>> copy = new TreeMap<>();
    given.forEach((key, texts) -> copy.put(key, List.copyOf(texts)));
    for (Setting<?> setting : Setting.ALL) {
      var _ = Optional.ofNullable(copy.get(setting.key())).map(setting.decode()); // to fail early
    }
    given = Collections.unmodifiableMap(copy);
  }

  public static Settings of(RunInfo run) {
    return new Settings(((RunInfoData) run).settings());
  }

  public <T> T get(Setting<T> setting) {
    List<String> texts = given.get(setting.key());
    return texts == null ? setting.usual() : setting.decode().apply(texts);
  }

  public <T> Settings with(Setting<T> setting, T value) {
    Map<String, List<String>> changed = new TreeMap<>(given);
    changed.remove(setting.key());
    if (!value.equals(setting.usual())) {
      changed.put(setting.key(), setting.encode().apply(value));
    }
    return new Settings(changed);
  }

  /** Describes a setting's value to people. */
  public <T> String words(Setting<T> setting) {
    return setting.words().apply(get(setting));
  }

  /**
   * Returns these settings, to run a test with them.
   *
   * @throws IllegalArgumentException if one is of a later release, and so would be ignored
   */
  public Settings requireKnown() {
    List<String> later = laterKeys().toList();
    if (!later.isEmpty()) {
      throw new IllegalArgumentException(
          "the setting \"%s\" needs a later Orca".formatted(later.getFirst()));
    }
    return this;
  }

  /** Returns the table of settings, and then those of a later release that any of these have. */
  public static List<Setting<?>> table(List<Settings> runs) {
    Stream<String> later = runs.stream().flatMap(Settings::laterKeys).distinct();
    return Stream.concat(Setting.ALL.stream(), later.map(Setting::later)).toList();
  }

  private Stream<String> laterKeys() {
    return given.keySet().stream()
        .filter(key -> Setting.ALL.stream().map(Setting::key).noneMatch(key::equals));
  }
}
