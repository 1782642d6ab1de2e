package io.orcastrike.core.internal.bundle;

import io.orcastrike.api.ParameterException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Reads test parameters and secrets from environment variables. A parameter is in {@code
 * ORCA_PARAM_<name>}. A secret is in {@code ORCA_SECRET_<NAME>}, or in the file named by {@code
 * ORCA_SECRET_<NAME>_FILE}, minus a trailing line break. A secret's name matches as is, or in upper
 * case with underscores.
 *
 * <p>As a function it returns secrets by name, for {@code Orca.Builder.secrets}.
 *
 * <p>Immutable.
 */
public final class TestEnvironment implements Function<String, Optional<String>> {
  private static final String PARAMETER = "ORCA_PARAM_";
  private static final String SECRET = "ORCA_SECRET_";

  private final Map<String, String> variables;

  /** Creates an instance from environment variables. */
  public TestEnvironment(Map<String, String> variables) {
    this.variables = Map.copyOf(variables);
  }

  /** Returns the parameters. */
  public Map<String, String> parameters() {
    return named(PARAMETER);
  }

  /** Returns the variables with a prefix, keyed by the rest of their name. */
  public Map<String, String> named(String prefix) {
    Map<String, String> found = new TreeMap<>();
    variables.forEach(
        (variable, value) -> {
          if (variable.startsWith(prefix) && variable.length() > prefix.length()) {
            found.put(variable.substring(prefix.length()), value);
          }
        });
    return found;
  }

  /**
   * Returns a secret.
   *
   * @throws ParameterException if there is none, naming the variable to set
   */
  @Override
  public Optional<String> apply(String name) {
    String variable = SECRET + name.toUpperCase(Locale.ROOT).replaceAll("[^A-Z0-9]", "_");
    Optional<String> found =
        find(SECRET + name).or(() -> find(variable)).filter(value -> !value.isEmpty());
    if (found.isEmpty()) {
      throw new ParameterException(
          "secret \"%s\" is missing or empty; set %s, or set %s_FILE to a file that contains it"
              .formatted(name, variable, variable));
    }
    return found;
  }

  private Optional<String> find(String variable) {
    String value = variables.get(variable);
    String file = variables.get(variable + "_FILE");
    return value == null && file != null
        ? Optional.of(read(variable + "_FILE", Path.of(file)))
        : Optional.ofNullable(value);
  }

  private static String read(String variable, Path file) {
    try {
      return content(file);
    } catch (IOException e) {
      throw new ParameterException("cannot read the file named by %s: %s".formatted(variable, e));
    }
  }

  /** Returns a file's content without the trailing line break that editors add. */
  public static String content(Path file) throws IOException {
    return Files.readString(file).replaceFirst("\\R$", "");
  }
}
