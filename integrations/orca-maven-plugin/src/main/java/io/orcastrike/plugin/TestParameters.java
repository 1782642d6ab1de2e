package io.orcastrike.plugin;

import static java.util.stream.Collectors.joining;

import java.nio.charset.Charset;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import org.apache.maven.plugin.MojoExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * The parameters that a build gives to its test, from the lowest precedence to the highest.
 *
 * @param configured in the plugin's configuration; null is an empty element
 * @param ofProject the properties in the POM
 * @param ofSystem the properties of Maven's JVM, as set in {@code MAVEN_OPTS}
 * @param ofUser the properties set with {@code -D}
 */
record TestParameters(
    Map<String, @Nullable String> configured,
    Properties ofProject,
    Properties ofSystem,
    Properties ofUser) {
  private static final String PROPERTY = "orca.param.";
  private static final String VARIABLE = "ORCA_PARAM_";

  /**
   * Sets their variables. One that the environment already has, in any spelling, overrides the POM
   * and is overridden by {@code -D}. Also lists the plain properties, so that Orca can give a hint
   * if the test asks for a parameter of that name.
   */
  void addTo(Map<String, String> environment) {
    Map<String, String> ofPom = new HashMap<>();
    configured.forEach((name, value) -> ofPom.put(VARIABLE + name, value == null ? "" : value));
    override(ofPom, variables(ofProject));
    ofPom.keySet().removeIf(name -> !spellings(name, environment).isEmpty());
    environment.putAll(ofPom);
    override(environment, variables(ofSystem));
    override(environment, variables(ofUser));
    environment.put(
        "ORCA_LAUNCH_PROPERTIES",
        ofUser.stringPropertyNames().stream()
            .filter(name -> !name.startsWith(PROPERTY) && !isPassedOn(name, environment))
            .sorted()
            .collect(joining("\n")));
  }

  /**
   * Rejects a parameter that would reach the test with question marks in place of its letters.
   *
   * @param charset in which the environment is passed on
   */
  static void requireEncodable(Map<String, String> environment, Charset charset)
      throws MojoExecutionException {
    for (Map.Entry<String, String> variable : environment.entrySet()) {
      if (variable.getKey().startsWith(VARIABLE)
          && !charset.newEncoder().canEncode(variable.getValue())) {
        throw new MojoExecutionException(
            "The parameter %s has characters that the locale's encoding, %s, lacks. Set LC_ALL=C.UTF-8."
                .formatted(variable.getKey().substring(VARIABLE.length()), charset));
      }
    }
  }

  private static void override(Map<String, String> variables, Map<String, String> overrides) {
    overrides.keySet().forEach(name -> spellings(name, variables).forEach(variables::remove));
    variables.putAll(overrides);
  }

  private static Map<String, String> variables(Properties properties) {
    Map<String, String> variables = new HashMap<>();
    for (String key : properties.stringPropertyNames()) {
      if (key.startsWith(PROPERTY)) {
        variables.put(VARIABLE + key.substring(PROPERTY.length()), properties.getProperty(key));
      }
    }
    return variables;
  }

  /** Tells whether a property reaches its parameter, as through {@code ${target}} in the POM. */
  private boolean isPassedOn(String property, Map<String, String> environment) {
    return spellings(VARIABLE + property, environment).stream()
        .anyMatch(name -> environment.getOrDefault(name, "").equals(ofUser.getProperty(property)));
  }

  /** Returns the variables that Orca takes for the same parameter. */
  private static List<String> spellings(String variable, Map<String, String> environment) {
    return environment.keySet().stream()
        .filter(name -> normalized(name).equals(normalized(variable)))
        .toList();
  }

  static String normalized(String name) {
    return name.toUpperCase(Locale.ROOT).replaceAll("[^\\p{L}\\p{Nd}]", "");
  }
}
