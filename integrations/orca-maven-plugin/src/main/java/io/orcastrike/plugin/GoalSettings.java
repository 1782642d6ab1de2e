package io.orcastrike.plugin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toSet;

import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.plugin.MojoExecution;
import org.apache.maven.plugin.descriptor.Parameter;
import org.codehaus.plexus.util.xml.Xpp3Dom;

/**
 * The {@code orca.*} properties of a build. The command line applies those that are not parameters
 * of the goal, or warns of them.
 *
 * @param configured the text of each of the goal's parameters, by its property; {@code
 *     ${orca.scale}} unless the POM configures it
 * @param ofProject the properties in the POM
 * @param given the properties set with {@code -D}
 */
record GoalSettings(Map<String, String> configured, Properties ofProject, Properties given) {
  private static final String PREFIX = "orca.";

  static GoalSettings of(MojoExecution execution, Properties ofProject, MavenSession session) {
    Map<String, String> configured = new TreeMap<>();
    for (Parameter parameter : execution.getMojoDescriptor().getParameters()) {
      String property = PREFIX + parameter.getName();
      if (reference(property).equals(parameter.getExpression())) {
        Xpp3Dom element = execution.getConfiguration().getChild(parameter.getName());
        configured.put(property, String.valueOf(element.getValue()));
      }
    }
    Properties given = new Properties();
    given.putAll(session.getSystemProperties());
    given.putAll(session.getUserProperties());
    return new GoalSettings(configured, ofProject, given);
  }

  /** Returns the variables from which the command line reads the settings. */
  Map<String, String> variables() {
    return Map.of(
        "ORCA_LAUNCH_HANDLED", String.join("\n", configured.keySet()),
        "ORCA_LAUNCH_DEFAULTS", encode(ofProject),
        "ORCA_LAUNCH_SETTINGS", encode(given));
  }

  /**
   * Returns the variables that override a parameter of the goal, because neither {@code -D} nor the
   * plugin's configuration sets it.
   */
  Set<String> overridingVariables(Map<String, String> environment) {
    return configured.keySet().stream()
        .filter(name -> reference(name).equals(configured.get(name)) && !given.containsKey(name))
        .map(GoalSettings::variable)
        .filter(variable -> !environment.getOrDefault(variable, "").isEmpty())
        .collect(toSet());
  }

  /**
   * Returns the variables of the parameters that {@code -D} sets in another spelling, such as
   * {@code orca.baseline-read-only}. Maven does not see those, but the command line does.
   */
  Set<String> respelled() {
    return configured.keySet().stream()
        .filter(name -> !given.containsKey(name))
        .filter(
            name ->
                given.stringPropertyNames().stream()
                    .anyMatch(
                        it ->
                            TestParameters.normalized(it).equals(TestParameters.normalized(name))
                                && it.startsWith(PREFIX)))
        .map(GoalSettings::variable)
        .collect(toSet());
  }

  /** Returns a warning for each property or variable that does not reach the goal's parameter. */
  List<String> warnings(Map<String, String> environment) {
    List<String> ignored = new ArrayList<>();
    configured.forEach(
        (name, text) -> {
          String source = given.containsKey(name) ? name : variable(name);
          if (isOverridden(
              name, text, given.getProperty(name, environment.getOrDefault(source, "")).strip())) {
            ignored.add("ignoring %s: the plugin's <configuration> overrides it".formatted(source));
          }
        });
    return ignored;
  }

  private static String variable(String property) {
    return property.replaceAll("\\.|(?=[A-Z])", "_").toUpperCase(Locale.ROOT);
  }

  /** Maven has already replaced a reference in the POM, as in {@code --live ${orca.args}}. */
  private static boolean isOverridden(String property, String text, String value) {
    return !value.isEmpty()
        && !text.equals(reference(property))
        && !text.matches("(?s)(.*[\\s,/])?" + Pattern.quote(value) + "([\\s,/].*)?");
  }

  private static String reference(String property) {
    return "${" + property + "}";
  }

  private static String encode(Properties properties) {
    return properties.stringPropertyNames().stream()
        .filter(name -> name.startsWith(PREFIX))
        .sorted()
        .map(
            name ->
                URLEncoder.encode(name, UTF_8)
                    + "="
                    + URLEncoder.encode(properties.getProperty(name), UTF_8))
        .collect(joining("\n"));
  }
}
