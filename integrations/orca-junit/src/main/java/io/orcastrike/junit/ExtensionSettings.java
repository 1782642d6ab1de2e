package io.orcastrike.junit;

import io.orcastrike.api.ParameterException;
import io.orcastrike.api.Parameters;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.api.internal.ParameterNames;
import io.orcastrike.core.internal.settings.IgnoredSettings;
import io.orcastrike.core.internal.settings.TestEnvironment;
import io.orcastrike.report.Baseline;
import io.orcastrike.report.OldBuild;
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
 * @param against overrides for the parameters that select the old build of a pair
 * @param limits the smallest changes that count
 * @param accepts whether a run passes although it is worse or not comparable
 * @param variables the names of the environment variables that are not empty
 */
record ExtensionSettings(
    boolean smoke,
    double scale,
    Duration duration,
    double failures,
    Optional<Duration> lag,
    Path reports,
    Map<String, String> parameters,
    Optional<Baseline> baseline,
    Map<String, String> against,
    CompareSettings limits,
    boolean accepts,
    Set<String> variables) {
  private static final String PARAMETER = "orca.param.";
  private static final String AGAINST = "orca.against.";
  private static final List<String> KEYS =
      List.of(
          "orca.smoke",
          "orca.smoke.scale",
          "orca.smoke.duration",
          "orca.smoke.failures",
          "orca.maxLag",
          "orca.out",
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
   * @param environment overrides those, and is overridden by system properties
   * @throws ParameterException naming the setting that is wrong
   */
  static ExtensionSettings of(
      Function<String, Optional<String>> configured, TestEnvironment environment) {
    Map<String, String> variables = environment.named("");
    // An empty variable counts as unset, except where either load could be meant.
    variables
        .entrySet()
        .removeIf(it -> it.getValue().isEmpty() && !it.getKey().equals("ORCA_SMOKE"));
    Set<String> properties = System.getProperties().stringPropertyNames();
    Set<String> inFile = platformFile().stringPropertyNames();
    Map<String, String> texts = new HashMap<>();
    for (String key : KEYS) {
      List<String> values = new ArrayList<>();
      ParameterNames.find(key, properties)
          .forEach(name -> values.add(System.getProperty(name, "")));
      ParameterNames.find(key, variables.keySet()).forEach(name -> values.add(variables.get(name)));
      configured.apply(key).ifPresent(values::add);
      ParameterNames.find(key, inFile)
          .forEach(name -> configured.apply(name).ifPresent(values::add));
      choose(key, values).ifPresent(text -> texts.put(key, text));
    }
    Parameters read = Parameters.of(texts);
    CompareSettings limits = limits(read, texts);
    boolean accepts = read.flag("orca.baselineAccept", false);
    return new ExtensionSettings(
        read.flag("orca.smoke", false),
        read.number("orca.smoke.scale", 0.1),
        read.duration("orca.smoke.duration", Duration.ofSeconds(10)),
        read.number("orca.smoke.failures", 0),
        texts.containsKey("orca.maxLag")
            ? Optional.of(read.duration("orca.maxLag", Duration.ZERO))
            : Optional.empty(),
        Path.of(texts.getOrDefault("orca.out", "target/orca")),
        given(environment, PARAMETER),
        baseline(read, texts, limits).map(it -> accepts ? it.accepting() : it),
        given(environment, AGAINST),
        limits,
        accepts,
        variables.keySet());
  }

  /** Returns the value that applies, among those of all sources in their order of precedence. */
  private static Optional<String> choose(String key, List<String> values) {
    boolean isBare = values.indexOf("") == 0;
    if (isBare && key.equals("orca.smoke")) {
      throw new ParameterException("orca.smoke is empty; set it to true or false");
    }
    // A bare flag is safe to read as true here, but not for accepting.
    return isBare && key.equals("orca.baselineReadOnly")
        ? Optional.of("true")
        : values.stream().filter(text -> !text.isEmpty()).findFirst();
  }

  private static Optional<Baseline> baseline(
      Parameters read, Map<String, String> texts, CompareSettings limits) {
    boolean readOnly = read.flag("orca.baselineReadOnly", false);
    String folder = texts.get("orca.baseline");
    if (folder == null) {
      if (readOnly) {
        throw new ParameterException("orca.baselineReadOnly requires orca.baseline");
      }
      return Optional.empty();
    }
    Baseline named =
        Baseline.in(Path.of(folder), limits)
            .ofModule(Path.of("")) // Maven, Gradle and IDEs run tests in their module's folder
            .ignoring(texts.getOrDefault("orca.baselineIgnore", "").split(",", -1));
    return Optional.of(readOnly ? named.readOnly() : named);
  }

  /** Returns the old build that the code or these settings select, if they do. */
  Optional<OldBuild> oldBuild(Map<String, String> inCode) {
    Map<String, String> all = new HashMap<>(inCode);
    ParameterNames.override(all, against);
    return Optional.of(all)
        .filter(it -> !it.isEmpty())
        .map(it -> OldBuild.at(it, limits))
        .map(it -> accepts ? it.accepting() : it);
  }

  private static CompareSettings limits(Parameters read, Map<String, String> texts) {
    CompareSettings limits = CompareSettings.DEFAULT;
    if (texts.containsKey("orca.minDifference")) {
      limits = limits.minDifference(read.duration("orca.minDifference", Duration.ZERO));
    }
    String share = texts.get("orca.minChange");
    try {
      return share == null ? limits : limits.minChange(Formats.parseShare(share));
    } catch (IllegalArgumentException e) {
      throw new ParameterException("orca.minChange: " + e.getMessage());
    }
  }

  /** Reads the parameters. System properties override variables. */
  private static Map<String, String> given(TestEnvironment environment, String prefix) {
    String ofVariables = prefix.toUpperCase(Locale.ROOT).replace('.', '_');
    Map<String, String> parameters = new HashMap<>(environment.parameters(ofVariables));
    ParameterNames.override(parameters, parametersIn(System.getProperties(), prefix));
    return parameters;
  }

  private static Map<String, String> parametersIn(Properties properties, String prefix) {
    Map<String, String> parameters = new HashMap<>();
    for (String key : properties.stringPropertyNames()) {
      if (key.startsWith(prefix)) {
        parameters.put(key.substring(prefix.length()), properties.getProperty(key, ""));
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

  /** Returns a warning for each setting that has no effect. */
  List<String> warnings() {
    List<String> warnings = new ArrayList<>();
    Properties all = platformFile();
    for (String prefix : List.of(PARAMETER, AGAINST)) {
      for (String name : parametersIn(all, prefix).keySet()) {
        warnings.add("ignoring " + prefix + name + " in junit-platform.properties; use -D");
      }
    }
    all.putAll(System.getProperties());
    Set<String> names = new HashSet<>(all.stringPropertyNames());
    names.addAll(variables);
    names.removeIf(
        name -> Stream.of(PARAMETER, AGAINST, "ORCA_AGAINST_").anyMatch(name::startsWith));
    Stream.of(KEYS, smoke ? GOAL_KEYS : List.<String>of())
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

  /**
   * Returns the settings for a test that is always a smoke run, and so is compared with nothing.
   */
  ExtensionSettings withSmoke() {
    return new ExtensionSettings(
        true,
        scale,
        duration,
        failures,
        lag,
        reports,
        parameters,
        Optional.empty(),
        Map.of(),
        limits,
        false,
        variables);
  }
}
