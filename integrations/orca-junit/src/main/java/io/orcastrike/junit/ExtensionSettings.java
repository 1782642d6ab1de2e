package io.orcastrike.junit;

import io.orcastrike.api.ParameterException;
import io.orcastrike.api.Parameters;
import io.orcastrike.core.internal.bundle.TestEnvironment;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The settings configured outside the tests.
 *
 * @param smoke whether runs are short and small
 * @param scale of a smoke run
 * @param duration of a smoke run, at most
 * @param failures the share of a smoke run's iterations that may fail
 * @param lag the maximum lag of a valid run; overrides the test's value if present
 * @param reports the folder of all reports
 * @param parameters overrides for a test's own parameters
 */
record ExtensionSettings(
    boolean smoke,
    double scale,
    Duration duration,
    double failures,
    Optional<Duration> lag,
    Path reports,
    Map<String, String> parameters) {
  private static final String PARAMETER = "orca.param.";
  private static final List<String> KEYS =
      List.of(
          "orca.smoke",
          "orca.smoke.scale",
          "orca.smoke.duration",
          "orca.smoke.failures",
          "orca.max-lag");

  /**
   * Reads the settings.
   *
   * @param given the configuration parameters of JUnit
   * @param environment also supplies parameters; system properties take precedence
   * @throws ParameterException naming the setting that is wrong
   */
  static ExtensionSettings of(
      Function<String, Optional<String>> given, TestEnvironment environment) {
    Map<String, String> texts = new HashMap<>();
    for (String key : KEYS) {
      given.apply(key).ifPresent(text -> texts.put(key, text));
    }
    texts.computeIfPresent("orca.smoke", (key, text) -> text.isEmpty() ? "true" : text);
    Parameters read = Parameters.of(texts);
    return new ExtensionSettings(
        read.flag("orca.smoke", false),
        read.number("orca.smoke.scale", 0.1),
        read.duration("orca.smoke.duration", Duration.ofSeconds(10)),
        read.number("orca.smoke.failures", 0),
        texts.containsKey("orca.max-lag")
            ? Optional.of(read.duration("orca.max-lag", Duration.ZERO))
            : Optional.empty(),
        Path.of(given.apply("orca.reports").orElse("target/orca")),
        given(environment));
  }

  /**
   * Reads parameters from the environment and system properties, since JUnit cannot list its own.
   */
  private static Map<String, String> given(TestEnvironment environment) {
    Map<String, String> parameters = new HashMap<>(environment.parameters());
    for (String key : System.getProperties().stringPropertyNames()) {
      if (key.startsWith(PARAMETER)) {
        parameters.put(key.substring(PARAMETER.length()), System.getProperty(key, ""));
      }
    }
    return parameters;
  }

  /** Returns the same settings for a smoke run. */
  ExtensionSettings withSmoke() {
    return new ExtensionSettings(true, scale, duration, failures, lag, reports, parameters);
  }
}
