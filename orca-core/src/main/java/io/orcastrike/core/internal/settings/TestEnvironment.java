package io.orcastrike.core.internal.settings;

import io.orcastrike.api.ParameterException;
import io.orcastrike.api.internal.ParameterNames;
import io.orcastrike.api.internal.TextFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Reads test parameters and secrets from environment variables. A parameter is in {@code
 * ORCA_PARAM_<name>}. A secret is in {@code ORCA_SECRET_<NAME>}, or in the file named by {@code
 * ORCA_SECRET_<NAME>_FILE}, minus trailing line breaks. A secret's name matches as is, or in upper
 * case with underscores. Without such a variable, the secret is in the {@linkplain #inFolder
 * folder} named by {@code ORCA_SECRETS_FOLDER}.
 *
 * <p>As a function it returns secrets by name, for {@code Orca.Builder.secrets}.
 *
 * <p>Immutable.
 */
public final class TestEnvironment implements Function<String, Optional<String>> {
  private static final String SECRET = "ORCA_SECRET_";
  private static final String FOLDER = "ORCA_SECRETS_FOLDER";

  /** Excludes paths and hidden files, such as Kubernetes' {@code ..data}. */
  private static final Pattern FILE_NAME = Pattern.compile("[\\w-][\\w.-]*");

  private final Map<String, String> variables;

  /** Creates an instance from environment variables. */
  public TestEnvironment(Map<String, String> variables) {
    this.variables = Map.copyOf(variables);
  }

  /**
   * Returns the parameters with a prefix such as {@code ORCA_PARAM_}, each under one spelling of
   * its name.
   *
   * @throws ParameterException if two variables set one parameter to different values
   */
  public Map<String, String> parameters(String prefix) {
    Map<String, String> parameters = new TreeMap<>();
    named(prefix)
        .forEach(
            (name, value) -> {
              for (String other : ParameterNames.find(name, parameters.keySet())) {
                if (!value.equals(parameters.remove(other))) {
                  throw new ParameterException(
                      "%s and %s set the same parameter to different values; unset one of them"
                          .formatted(prefix + other, prefix + name));
                }
              }
              parameters.put(name, value);
            });
    return parameters;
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
   * Returns a secret. The result is never empty: this method throws instead, to tell the user which
   * variable to set. So it must be the last of several {@linkplain #firstOf sources}.
   *
   * @throws ParameterException if there is none, naming the variable to set
   */
  @Override
  public Optional<String> apply(String name) {
    String variable = SECRET + name.toUpperCase(Locale.ROOT).replaceAll("[^A-Z0-9]", "_");
    Optional<Path> folder =
        Optional.ofNullable(variables.get(FOLDER)).filter(path -> !path.isEmpty()).map(Path::of);
    Optional<String> found =
        find(SECRET + name)
            .or(() -> find(variable))
            .filter(value -> !value.isEmpty())
            .or(() -> folder.flatMap(path -> inFolder(path, name)));
    if (found.isEmpty()) {
      String otherwise =
          folder
              .filter(_ -> FILE_NAME.matcher(name).matches())
              .map(path -> "put it in " + path.resolve(name))
              .orElse("set %s_FILE to a file that contains it".formatted(variable));
      throw ParameterException.ofMissingSecret(
          name,
          "secret \"%s\" is missing or empty; set %s, or %s".formatted(name, variable, otherwise));
    }
    return found;
  }

  /**
   * Returns the secret in a folder's file of that name, unless the file is missing or empty.
   *
   * @throws ParameterException if the file cannot be read
   */
  public static Optional<String> inFolder(Path folder, String name) {
    if (!FILE_NAME.matcher(name).matches()) {
      return Optional.empty();
    }
    Path file = folder.resolve(name);
    try {
      // Unlike Files.isRegularFile, this reports a folder that may not be read.
      return Files.readAttributes(file, BasicFileAttributes.class).isRegularFile()
          ? Optional.of(content(file)).filter(value -> !value.isEmpty())
          : Optional.empty();
    } catch (NoSuchFileException _) {
      return Optional.empty();
    } catch (IOException e) {
      throw new ParameterException("cannot read the secret in %s: %s".formatted(file, e));
    }
  }

  /** Returns a source of secrets that asks the second source only for what the first lacks. */
  public static Function<String, Optional<String>> firstOf(
      Function<String, Optional<String>> first, Function<String, Optional<String>> second) {
    return name -> first.apply(name).or(() -> second.apply(name));
  }

  private Optional<String> find(String variable) {
    String value = variables.get(variable);
    String file = variables.get(variable + "_FILE");
    if (value != null || file == null) {
      return Optional.ofNullable(value);
    }
    try {
      return Optional.of(content(Path.of(file)));
    } catch (IOException e) {
      throw new ParameterException(
          "cannot read the file named by %s_FILE: %s".formatted(variable, e));
    }
  }

  private static String content(Path file) throws IOException {
    try {
      return TextFiles.readSecret(file);
    } catch (IllegalArgumentException e) {
      throw new ParameterException("cannot read a secret: " + e.getMessage());
    }
  }
}
