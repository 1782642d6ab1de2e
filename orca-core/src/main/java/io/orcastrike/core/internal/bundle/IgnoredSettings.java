package io.orcastrike.core.internal.bundle;

import io.orcastrike.api.internal.ParameterNames;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Warns of the properties and variables that a command, Maven, Gradle or JUnit does not apply. */
public final class IgnoredSettings {
  /** The version in a build file, and the properties of the Spring Boot starter. */
  private static final Set<String> OF_OTHERS =
      Set.of(
          "orca.version",
          "orca.redis",
          "orca.redisUser",
          "orca.redisPassword",
          "orca.trustCertificates",
          "orca.namespace",
          "orca.signWith",
          "orca.quorumWithin",
          "orca.folder",
          "orca.secretsFolder",
          "orca.maxRuns",
          "orca.keptRuns",
          "orca.shutdownTimeout");

  /** The variables that configure a run. Those of drones and servers are often set machine-wide. */
  private static final Pattern OF_A_RUN =
      Pattern.compile(
          "ORCA_(ARGS|BASELINE.*|CONFIG|DATABASE|DRONES|HTTP_LOG|JSON|JVM.*|LIVE.*|MAX_(DRONES|DURATION|LAG)"
              + "|METRICS.*|MIN_.+|NOTE|ON_LOSS|ONLY|OTLP|OUT|PAUSE_SCALE|PROMETHEUS|QUORUM|SCALE|SEED|SINK.*"
              + "|SKIP|SMOKE.*|TAG_.+|TEST|THRESHOLD|TRACE_URL)");

  private IgnoredSettings() {}

  /**
   * Returns a warning for each of Orca's settings among some properties and variables.
   *
   * @param reader what has not applied them, such as {@code orca run}
   * @param names of the properties and variables; their values may be secrets
   */
  public static List<String> warnings(String reader, Collection<String> names) {
    return names.stream()
        .filter(name -> isProperty(name) || OF_A_RUN.matcher(name).matches())
        .sorted()
        .map(name -> "%s does not apply to %s".formatted(name, reader))
        .toList();
  }

  private static boolean isProperty(String name) {
    return name.startsWith("orca.")
        && !name.startsWith("orca.maven.")
        && ParameterNames.find(name, OF_OTHERS).isEmpty();
  }

  /** Returns the warning for a switch without a value, which is how Gradle passes a bare one. */
  public static String emptySwitch(String name) {
    return "ignoring %s: it is empty; set it to true or false".formatted(name);
  }
}
