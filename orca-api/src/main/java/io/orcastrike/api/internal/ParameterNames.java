package io.orcastrike.api.internal;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Matches the names of parameters. Case is ignored, and all punctuation counts as an underscore,
 * since a CI server may turn {@code base-url} into the variable {@code ORCA_PARAM_BASE_URL}.
 */
public final class ParameterNames {
  private ParameterNames() {}

  /** Tells whether two names are spellings of one parameter. */
  public static boolean match(String one, String other) {
    if (one.length() != other.length()) {
      return false;
    }
    for (int i = 0; i < one.length(); i++) {
      if (asInVariable(one.charAt(i)) != asInVariable(other.charAt(i))) {
        return false;
      }
    }
    return true;
  }

  private static char asInVariable(char character) {
    return Character.isLetterOrDigit(character) ? Character.toUpperCase(character) : '_';
  }

  /**
   * Returns parameters by one spelling of their names, such as {@code base-url}, in alphabetical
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
    name.chars().forEach(each -> text.append(Character.toLowerCase(asInVariable((char) each))));
    return text.toString().replace('_', '-');
  }

  /** Returns the given names that supply a parameter: its exact name, or else all that match. */
  public static List<String> find(String name, Set<String> given) {
    return given.contains(name)
        ? List.of(name)
        : given.stream().filter(each -> match(each, name)).sorted().toList();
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
