package io.orcastrike.core.internal.settings;

import io.orcastrike.api.internal.ParameterNames;
import io.orcastrike.result.internal.Setting;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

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

  private static final List<String> OF_THE_TABLE =
      Setting.ALL.stream().map(it -> it.key().toUpperCase(Locale.ROOT).replace('-', '_')).toList();

  /** The variables that configure a run. Those of drones and servers are often set machine-wide. */
  private static final Pattern OF_A_RUN =
      Pattern.compile(
          "ORCA_(AGAINST.*|ARGS|BASELINE.*|CONFIG|DATABASE|DRONES|HTTP_LOG|JSON|JVM.*|LIVE.*|MAX_(DRONES|DURATION|LAG)"
              + "|METRICS.*|MIN_.+|NOTE|ON_LOSS|OTLP|OUT|PROMETHEUS|QUORUM|SEED|SINK.*"
              + "|SKIP|SMOKE.*|TAG_.+|TEST|THRESHOLD|TRACE_URL|"
              + String.join("|", OF_THE_TABLE)
              + ")");

  /** More variables to suggest for a typo. */
  private static final String SUGGESTED =
      "BASELINE BASELINE_ACCEPT BASELINE_IGNORE BASELINE_READ_ONLY CONFIG DATABASE DRONES HTTP_LOG"
          + " MAX_DRONES MAX_DURATION MAX_LAG METRICS MIN_CHANGE MIN_DIFFERENCE PLUGINS"
          + " PROMETHEUS QUORUM REQUEST_LOG SMOKE THRESHOLD TRACE_URL";

  private IgnoredSettings() {}

  /**
   * Returns a warning for each of Orca's settings among some properties and variables.
   *
   * @param reader what has not applied them, such as {@code orca run}
   * @param names of the properties and variables; their values may be secrets
   */
  public static List<String> warnings(String reader, Collection<String> names) {
    return names.stream()
        .filter(it -> !it.matches("ORCA(?!_LIVE_PORT$).*_(PORT|SERVICE_HOST).*")) // Kubernetes
        .filter(it -> isProperty(it) || OF_A_RUN.matcher(it).matches() || !hint(it).isEmpty())
        .sorted()
        .map(name -> "%s does not apply to %s%s".formatted(name, reader, hint(name)))
        .toList();
  }

  /** Suggests the variable that is one typo away. */
  private static String hint(String name) {
    Stream<String> known =
        Stream.concat(Stream.of(SUGGESTED.split(" ")), OF_THE_TABLE.stream())
            .filter(it -> it.length() > 4) // ORCA_NODE hardly means ORCA_NOTE
            .map("ORCA_"::concat);
    return Stream.concat(known, Stream.of(name.replaceFirst("_[^_]+_", "_PARAM_")))
        .filter(meant -> !meant.equals(name) && name.startsWith("ORCA_"))
        .filter(meant -> shortened(name).anyMatch(it -> shortened(meant).anyMatch(it::equals)))
        .findFirst()
        .map("; did you mean %s?"::formatted)
        .orElse("");
  }

  /** Returns a name, and each name that lacks one of its characters. */
  private static Stream<String> shortened(String name) {
    return IntStream.rangeClosed(0, name.length())
        .mapToObj(at -> new StringBuilder(name).delete(at, at + 1).toString());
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
