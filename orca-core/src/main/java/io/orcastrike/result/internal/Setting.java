package io.orcastrike.result.internal;

import io.orcastrike.api.internal.Formats;
import java.util.List;
import java.util.function.Function;

/**
 * A setting that changes the load of a run. {@link #ALL} is the table of them. {@link
 * SettingValues} carries their values to the drones, the journal and the result, and a comparison,
 * a report, the help and the warnings on ignored variables follow the table.
 *
 * <p>Immutable.
 *
 * @param key the name of its option, which also names it in files, and so never changes
 * @param label its name in a sentence
 * @param usual its value in a run that does not give it, also in the runs of earlier releases
 * @param words describes a value to people
 */
public record Setting<T>(
    String key,
    String label,
    T usual,
    Compared compared,
    Function<T, List<String>> encode,
    Function<List<String>, T> decode,
    Function<T, String> words) {
  /** Multiplies every load. */
  public static final Setting<Double> SCALE = number("scale", 1, Compared.MAY_DIFFER);

  /** Multiplies every pause. */
  public static final Setting<Double> PAUSE_SCALE = number("pause-scale", 1, Compared.MUST_MATCH);

  /** The names of the workloads and scenarios that run; none stands for all. */
  public static final Setting<List<String>> ONLY = texts("only", "selection", Setting::selection);

  public static final List<Setting<?>> ALL = List.of(SCALE, PAUSE_SCALE, ONLY);

  /** What it means for two runs if they differ in a setting. A baseline always keeps them apart. */
  public enum Compared {
    /** They cannot be compared. */
    MUST_MATCH,
    /** They can be compared, as runs with different loads. */
    MAY_DIFFER
  }

  /** Returns a setting of a later release, whose meaning is unknown. */
  static Setting<?> later(String key) {
    return texts(key, key + " setting", it -> it.isEmpty() ? "unset" : String.join(", ", it));
  }

  private static Setting<List<String>> texts(
      String key, String label, Function<List<String>, String> words) {
    return new Setting<>(
        key, label, List.of(), Compared.MUST_MATCH, List::copyOf, List::copyOf, words);
  }

  private static Setting<Double> number(String key, double usual, Compared compared) {
    return new Setting<>(
        key,
        key.replace('-', ' '),
        usual,
        compared,
        value -> List.of(value.toString()),
        texts -> Double.valueOf(String.join(",", texts)),
        Formats::exact);
  }

  private static String selection(List<String> only) {
    return only.isEmpty()
        ? "the whole plan"
        : "only \"%s\" of the plan".formatted(String.join("\", \"", only));
  }
}
