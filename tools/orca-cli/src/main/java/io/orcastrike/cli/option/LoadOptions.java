package io.orcastrike.cli.option;

import io.orcastrike.api.internal.SecretNames;
import io.orcastrike.cli.process.CliException;
import io.orcastrike.core.Orca;
import io.orcastrike.result.internal.wording.Commands;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Options that define the load. */
public final class LoadOptions {
  @Option(
      names = "--param",
      paramLabel = "NAME=VALUE",
      description = "Set a test parameter; may be repeated.")
  public Map<String, String> parameters = new LinkedHashMap<>();

  @Option(
      names = "--scale",
      paramLabel = "FACTOR",
      description = "Scale every workload by this factor, e.g. 0.1.")
  public double scale = 1;

  @Option(
      names = "--only",
      paramLabel = "NAME",
      description = "Run only this workload or scenario; may be repeated.")
  List<String> only = new ArrayList<>();

  @Option(
      names = "--pause-scale",
      paramLabel = "FACTOR",
      description = "Multiply every pause by this factor; 0 skips them. Pacing is not changed.")
  double pauseScale = 1;

  @Option(
      names = "--max-duration",
      paramLabel = "TIME",
      description = "End every workload within this time, e.g. 90s.")
  @Nullable
  public Duration maxDuration;

  @Option(
      names = "--seed",
      paramLabel = "NUMBER",
      description = "Random seed, to repeat an earlier run's choices.")
  @Nullable Long seed;

  @Option(
      names = "--tag",
      paramLabel = "NAME=VALUE",
      description = "Add a tag to the result; may be repeated.")
  Map<String, String> tags = new LinkedHashMap<>();

  @Option(names = "--note", paramLabel = "TEXT", description = "Add a note to the result.")
  String note = "";

  @Option(
      names = "--trace-url",
      paramLabel = "URL",
      description = "Link the report's trace ids to this URL, which has {traceId} for the id.")
  @Nullable String traceUrl;

  @Mixin public ValidityOptions validity = new ValidityOptions();

  /** The parameters whose variables hold a password. */
  private final Set<String> hidden = new HashSet<>();

  /** Adds the parameters and tags of environment and file that no flag gave. */
  public void addFrom(Configuration configuration) throws CliException {
    configuration.map("param", parameters.keySet()).forEach(this::addParameter);
    tags.values().removeIf(String::isEmpty);
    configuration.map("tag", tags.keySet()).forEach((name, value) -> tags.put(name, value.text()));
  }

  private void addParameter(String name, Configuration.Value value) {
    boolean hasPassword = !SecretNames.masked(name, value.text()).equals(value.text());
    parameters.put(name, value.text());
    if (hasPassword && value.isVariable()) {
      hidden.add(name);
    }
  }

  /**
   * Gives these options to a run.
   *
   * @param test as named on the command line
   */
  public void applyTo(Orca.Builder builder, String test) throws CliException {
    checkNames("--param", parameters, test);
    checkNames("--tag", tags, test);
    try {
      builder.scale(scale).pauseScale(pauseScale).parameters(parameters).note(note);
      builder.only(only.toArray(String[]::new));
      Optional.ofNullable(maxDuration).ifPresent(builder::maxDuration);
      Optional.ofNullable(seed).ifPresent(builder::seed);
      Optional.ofNullable(traceUrl).ifPresent(builder::traceUrl);
      tags.forEach(builder::tag);
      validity.applyTo(builder);
    } catch (IllegalArgumentException e) {
      throw wrong(String.valueOf(e.getMessage()), test);
    }
  }

  public static void checkNames(String option, Map<String, String> given, String test)
      throws CliException {
    if (given.containsKey("")) {
      throw wrong(
          "%s must have a name before \"=\", was \"=%s\"".formatted(option, given.get("")), test);
    }
  }

  public static CliException wrong(String rule, String test) {
    return invalidOption(rule, "orca run %s --show-config".formatted(Commands.quote(test)));
  }

  /** Says that an option of any command is wrong. */
  public static CliException invalidOption(String rule, String remedy) {
    return CliException.of(
        rule,
        "the options",
        "a typo on the command line, in an ORCA_ variable or in the --config file",
        remedy);
  }

  /** Returns the flags that make the same load, apart from its scale and its seed. */
  public String flags() {
    LoadOptions load = forSearch();
    load.maxDuration = maxDuration;
    return Flags.of(load, new LoadOptions());
  }

  /** Returns those of the {@link #flags} that {@code orca find} accepts. */
  String searchFlags() {
    return Flags.of(forSearch(), new LoadOptions());
  }

  /** Returns those of the {@link #flags} that {@code orca check} accepts. */
  String checkFlags() {
    return Flags.of(forCheck(), new LoadOptions());
  }

  private LoadOptions forSearch() {
    LoadOptions load = forCheck();
    load.pauseScale = pauseScale;
    load.validity = validity;
    return load;
  }

  private LoadOptions forCheck() {
    LoadOptions load = new LoadOptions();
    load.parameters.putAll(parameters);
    load.parameters.keySet().removeAll(hidden); // a masked flag would override the variable
    load.only = only;
    return load;
  }

  /** Returns all of them, as a command elsewhere takes them. */
  public List<String> words() {
    return Flags.words(this, new LoadOptions());
  }
}
