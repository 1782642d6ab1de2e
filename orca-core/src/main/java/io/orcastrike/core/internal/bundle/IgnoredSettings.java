package io.orcastrike.core.internal.bundle;

import io.orcastrike.api.internal.ParameterNames;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/** Warns of the {@code orca.*} properties that Maven, Gradle or JUnit does not apply. */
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

  private IgnoredSettings() {}

  /**
   * Returns a warning for each of Orca's settings among some properties.
   *
   * @param reader what has not applied them, such as {@code orca run}
   * @param names of the properties; their values may be secrets
   */
  public static List<String> warnings(String reader, Collection<String> names) {
    return names.stream()
        .filter(name -> name.startsWith("orca.") && !name.startsWith("orca.maven."))
        .filter(name -> ParameterNames.find(name, OF_OTHERS).isEmpty())
        .sorted()
        .map(name -> "%s does not apply to %s".formatted(name, reader))
        .toList();
  }

  /** Returns the warning for a switch without a value, which is how Gradle passes a bare one. */
  public static String emptySwitch(String name) {
    return "ignoring %s: it is empty; set it to true or false".formatted(name);
  }
}
