package io.orcastrike.junit;

import io.orcastrike.api.ParameterException;
import io.orcastrike.api.Parameters;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.api.internal.ParameterNames;
import io.orcastrike.core.internal.bundle.IgnoredSettings;
import io.orcastrike.core.internal.bundle.TestEnvironment;
import io.orcastrike.report.Baseline;
import io.orcastrike.report.compare.CompareSettings;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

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
 * @param baseline what full runs are compared with
 */
record ExtensionSettings(
    boolean smoke,
    double scale,
    Duration duration,
    double failures,
    Optional<Duration> lag,
    Path reports,
    Map<String, String> parameters,
    Optional<Baseline> baseline) {
  private static final String PARAMETER = "orca.param.";
  private static final List<String> KEYS =
      List.of(
          "orca.smoke",
          "orca.smoke.scale",
          "orca.smoke.duration",
          "orca.smoke.failures",
          "orca.maxLag",
          "orca.out");

  /** Named as in the Maven plugin, or by the command line's variables. */
  private static final List<String> BASELINE_KEYS =
      List.of(
          "orca.baseline",
          "orca.baselineReadOnly",
          "orca.baselineAccept",
          "orca.baselineIgnore",
          "orca.minChange",
          "orca.minDifference");

  /** Meant for the goal that follows a smoke run, as in {@code mvn deploy orca:lead}. */
  private static final List<String> GOAL_KEYS =
      List.of("orca.test", "orca.skip", "orca.on", "orca.quorum");

  /**
   * Reads the settings.
   *
   * @param configured the configuration parameters of JUnit
   * @param environment also supplies parameters and the baseline's settings; system properties take
   *     precedence
   * @throws ParameterException naming the setting that is wrong
   */
  static ExtensionSettings of(
      Function<String, Optional<String>> configured, TestEnvironment environment) {
    Set<String> inFile = platformFile().stringPropertyNames();
    Function<String, Optional<String>> given =
        name -> spellings(name, inFile).map(configured).flatMap(Optional::stream).findFirst();
    Map<String, String> texts = new HashMap<>();
    for (String key : KEYS) {
      given.apply(key).filter(text -> !text.isEmpty()).ifPresent(text -> texts.put(key, text));
    }
    Map<String, String> variables = environment.named("");
    for (String key : BASELINE_KEYS) {
      String variable = key.replaceAll("\\.|(?=[A-Z])", "_").toUpperCase(Locale.ROOT);
      List<String> values =
          List.of(given.apply(key).orElse(""), variables.getOrDefault(variable, ""));
      boolean isOnlyInFile =
          !ParameterNames.find(key, inFile).isEmpty()
              && ParameterNames.find(key, System.getProperties().stringPropertyNames()).isEmpty();
      List<String> byPrecedence = isOnlyInFile ? values.reversed() : values;
      byPrecedence.stream()
          .filter(text -> !text.isEmpty())
          .findFirst()
          .ifPresent(text -> texts.put(key, text));
    }
    // An empty value hides the one in junit-platform.properties, so either load could be meant.
    if (given.apply("orca.smoke").equals(Optional.of(""))) {
      throw new ParameterException("orca.smoke is empty; set it to true or false");
    }
    // A bare flag is safe to read as true here, but not for accepting.
    given
        .apply("orca.baselineReadOnly")
        .filter(String::isEmpty)
        .ifPresent(bare -> texts.put("orca.baselineReadOnly", "true"));
    Parameters read = Parameters.of(texts);
    return new ExtensionSettings(
        read.flag("orca.smoke", false),
        read.number("orca.smoke.scale", 0.1),
        read.duration("orca.smoke.duration", Duration.ofSeconds(10)),
        read.number("orca.smoke.failures", 0),
        texts.containsKey("orca.maxLag")
            ? Optional.of(read.duration("orca.maxLag", Duration.ZERO))
            : Optional.empty(),
        Path.of(texts.getOrDefault("orca.out", "target/orca")),
        given(environment),
        baseline(read, texts));
  }

  /** Returns the names under which a setting may be given, those of system properties first. */
  private static Stream<String> spellings(String key, Set<String> inFile) {
    return Stream.of(System.getProperties().stringPropertyNames(), Set.of(key), inFile)
        .flatMap(names -> ParameterNames.find(key, names).stream());
  }

  private static Optional<Baseline> baseline(Parameters read, Map<String, String> texts) {
    boolean readOnly = read.flag("orca.baselineReadOnly", false);
    boolean accept = read.flag("orca.baselineAccept", false);
    String folder = texts.get("orca.baseline");
    if (folder == null) {
      if (readOnly || accept) {
        String flag = accept ? "orca.baselineAccept" : "orca.baselineReadOnly";
        throw new ParameterException(flag + " requires orca.baseline");
      }
      return Optional.empty();
    }
    Baseline named =
        Baseline.in(Path.of(folder), limits(read, texts))
            .ignoring(texts.getOrDefault("orca.baselineIgnore", "").split(",", -1));
    named = readOnly ? named.readOnly() : named;
    return Optional.of(accept ? named.accepting() : named);
  }

  private static CompareSettings limits(Parameters read, Map<String, String> texts) {
    CompareSettings limits = CompareSettings.DEFAULT;
    limits = limits.minDifference(read.duration("orca.minDifference", limits.minDifference()));
    String share = texts.get("orca.minChange");
    try {
      return share == null ? limits : limits.minChange(Formats.parseShare(share));
    } catch (IllegalArgumentException e) {
      throw new ParameterException("orca.minChange: " + e.getMessage());
    }
  }

  /** Reads the parameters. System properties override variables. */
  private static Map<String, String> given(TestEnvironment environment) {
    Map<String, String> parameters = new HashMap<>(environment.parameters());
    ParameterNames.override(parameters, parametersIn(System.getProperties()));
    return parameters;
  }

  private static Map<String, String> parametersIn(Properties properties) {
    Map<String, String> parameters = new HashMap<>();
    for (String key : properties.stringPropertyNames()) {
      if (key.startsWith(PARAMETER)) {
        parameters.put(key.substring(PARAMETER.length()), properties.getProperty(key, ""));
      }
    }
    return parameters;
  }

  /** Reads JUnit's file, since an extension cannot list the configuration parameters. */
  private static Properties platformFile() {
    Properties properties = new Properties();
    ClassLoader loader = Thread.currentThread().getContextClassLoader();
    try (InputStream file = loader.getResourceAsStream("junit-platform.properties")) {
      if (file != null) {
        properties.load(file);
      }
      return properties;
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read junit-platform.properties", e);
    }
  }

  /** Returns a warning for each setting in JUnit's file or a system property that has no effect. */
  List<String> warnings() {
    List<String> warnings = new ArrayList<>();
    Properties all = platformFile();
    for (String name : parametersIn(all).keySet()) {
      warnings.add("ignoring " + PARAMETER + name + " in junit-platform.properties; use -D");
    }
    all.putAll(System.getProperties());
    Set<String> names = new HashSet<>(all.stringPropertyNames());
    names.removeIf(name -> name.startsWith(PARAMETER));
    Stream.of(KEYS, BASELINE_KEYS, smoke ? GOAL_KEYS : List.<String>of())
        .flatMap(List::stream)
        .forEach(key -> names.removeIf(name -> ParameterNames.match(name, key)));
    warnings.addAll(IgnoredSettings.warnings("JUnit tests", names));
    for (String name : ParameterNames.find("orca.baselineAccept", all.stringPropertyNames())) {
      if ("".equals(all.getProperty(name))) {
        warnings.add(IgnoredSettings.emptySwitch(name));
      }
    }
    return warnings;
  }

  /** Returns the settings for a test that is always a smoke run, and so has no baseline. */
  ExtensionSettings withSmoke() {
    return new ExtensionSettings(
        true, scale, duration, failures, lag, reports, parameters, Optional.empty());
  }
}
