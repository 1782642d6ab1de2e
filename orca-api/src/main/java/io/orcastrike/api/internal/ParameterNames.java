package io.orcastrike.api.internal;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Matches the names of parameters. Only letters and digits count, and case is ignored, since the
 * variable for {@code baseUrl} or {@code base-url} is usually written {@code ORCA_PARAM_BASE_URL}.
 */
public final class ParameterNames {

  private ParameterNames() {}

  /** Tells whether two names are spellings of one parameter. */
  public static boolean match(String one, String other) {
    return normalized(one).equals(normalized(other));
  }

  /**
   * Returns parameters by one spelling of their names, such as {@code baseurl}, in alphabetical
   * order. The values of names that match are joined.
   */
  public static Map<String, String> normalized(Map<String, String> parameters) {
    Map<String, String> normalized = new TreeMap<>();
    new TreeMap<>(parameters)
        .forEach(
            (name, value) ->
                normalized.merge(normalized(name), value, (one, other) -> one + ", " + other));
    return normalized;
  }

  private static String normalized(String name) {
    StringBuilder text = new StringBuilder();
    name.codePoints().filter(Character::isLetterOrDigit).forEach(text::appendCodePoint);
    return text.toString().toLowerCase(Locale.ROOT);
  }

  /** Returns the given names that supply a parameter: its exact name, or else all that match. */
  public static List<String> find(String name, Set<String> given) {
    if (given.contains(name)) {
      return List.of(name);
    }
    String wanted = normalized(name);
    return given.stream().filter(each -> normalized(each).equals(wanted)).sorted().toList();
  }

  /** Removes parameters, however they are spelled. */
  public static void remove(Map<String, ?> parameters, Collection<String> names) {
    parameters.keySet().removeIf(each -> names.stream().anyMatch(name -> match(each, name)));
  }

  /** Adds the parameters of a source that takes precedence, in place of their other spellings. */
  public static <T> void override(Map<String, T> parameters, Map<String, T> overrides) {
    remove(parameters, overrides.keySet());
    parameters.putAll(overrides);
  }
}
