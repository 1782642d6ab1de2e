package io.orcastrike.cli.option;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import io.orcastrike.api.internal.Addresses;
import io.orcastrike.api.internal.ParameterNames;
import io.orcastrike.api.internal.SecretNames;
import io.orcastrike.core.internal.settings.IgnoredSettings;
import io.orcastrike.result.internal.wording.Commands;
import java.net.URLDecoder;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Turns the {@code orca.*} properties of a Maven or Gradle build into a command's options: {@code
 * orca.maxDuration} is {@code --max-duration}. The build passes them in variables, since other
 * users can read a process's arguments:
 *
 * <ul>
 *   <li>{@code ORCA_LAUNCH_SETTINGS}: those given with {@code -D}, one {@code name=value} per line,
 *       both URL-encoded
 *   <li>{@code ORCA_LAUNCH_DEFAULTS}: those of the POM, in the same form. They cause no warning,
 *       because a POM also has properties for its other goals and plugins.
 *   <li>{@code ORCA_LAUNCH_HANDLED}: the names that the build handles itself, one per line. It
 *       always handles the test's parameters.
 *   <li>{@code ORCA_LAUNCH_RUN} and {@code ORCA_LAUNCH_CHECK}: its commands, without settings
 * </ul>
 */
public final class BuildSettings {
  private static final String HANDLED = "ORCA_LAUNCH_HANDLED";
  private static final String TAG = "orca.tag.";
  private static final String AGAINST = "orca.against.";

  /** What an answer appends itself, and what must be given only once. */
  private static final Set<String> NOT_REPEATED =
      Set.of("orca.scale", "orca.seed", "orca.baselineAccept");

  private final Map<String, String> environment;
  private final CommandSpec command;
  private final Map<String, String> given;

  public BuildSettings(Map<String, String> environment, CommandSpec command) {
    this.environment = environment;
    this.command = command;
    this.given = decode(environment.getOrDefault("ORCA_LAUNCH_SETTINGS", ""));
    // Gradle passes a bare switch as empty. This one is safe to read as true.
    for (String name : ParameterNames.find("orca.baselineReadOnly", given.keySet())) {
      if (!isHandled(name)) {
        given.replace(name, "", "true");
      }
    }
  }

  /** Tells whether a build has started this process. */
  public static boolean areIn(Map<String, String> environment) {
    return environment.containsKey(HANDLED);
  }

  /**
   * Returns the arguments that apply the settings, and that make an answer repeat them.
   *
   * @param existing the arguments that the command already has
   */
  public List<String> arguments(List<String> existing) {
    Map<String, String> settings = decode(environment.getOrDefault("ORCA_LAUNCH_DEFAULTS", ""));
    settings.keySet().removeIf(name -> !takesDefault(name, existing));
    ParameterNames.override(settings, given);
    settings.keySet().removeIf(this::isHandled);
    List<String> arguments = new ArrayList<>();
    settings.forEach(
        (name, value) -> {
          String text = entry(name).map(key -> key + "=" + value).orElse(value);
          option(name).ifPresent(option -> arguments.add(option.longestName() + "=" + text));
        });
    if (command.optionsMap().containsKey("--launch-run")) {
      String run = environment.getOrDefault("ORCA_LAUNCH_RUN", "");
      String check = environment.getOrDefault("ORCA_LAUNCH_CHECK", "");
      arguments.add("--launch-run=" + run + repeated(_ -> true));
      arguments.add("--launch-run-without-baseline=" + run + repeated(name -> !isOfBaseline(name)));
      arguments.add("--launch-check=" + check + repeated(BuildSettings::isOfCheck));
    }
    return arguments;
  }

  /** Returns a warning for each given setting that has no effect. */
  public List<String> warnings() {
    List<String> unknown = given.keySet().stream().filter(name -> !isKnown(name)).toList();
    List<String> warnings =
        new ArrayList<>(IgnoredSettings.warnings(command.qualifiedName(), unknown));
    given.forEach(
        (name, value) -> {
          if (value.isEmpty() && option(name).filter(it -> it.typeInfo().isBoolean()).isPresent()) {
            warnings.add(IgnoredSettings.emptySwitch(name));
          }
        });
    return warnings;
  }

  /** Tells whether a property of the POM names an option that no variable or argument sets. */
  private boolean takesDefault(String name, List<String> arguments) {
    if (name.startsWith(TAG)) {
      return isUnset("ORCA_TAG_" + name.substring(TAG.length()));
    }
    if (name.startsWith(AGAINST)) {
      return ParameterNames.find(name, environment.keySet()).isEmpty();
    }
    List<String> flags = arguments.stream().map(word -> word.split("=", 2)[0]).toList();
    return option(name)
        .filter(it -> isUnset(Configuration.variable(Configuration.key(it))))
        .filter(it -> it.typeInfo().isMap() || Collections.disjoint(flags, List.of(it.names())))
        .isPresent();
  }

  private boolean isUnset(String variable) {
    return environment.getOrDefault(variable, "").isEmpty();
  }

  private boolean isKnown(String name) {
    return isHandled(name) || option(name).isPresent();
  }

  private boolean isHandled(String name) {
    return name.startsWith("orca.param.")
        || environment.getOrDefault(HANDLED, "").lines().anyMatch(name::equals);
  }

  /** Returns the key, if a setting is an entry of a map option, as {@code orca.tag.commit} is. */
  private static Optional<String> entry(String name) {
    return Stream.of(TAG, AGAINST)
        .filter(name::startsWith)
        .map(prefix -> name.substring(prefix.length()))
        .findAny();
  }

  private Optional<OptionSpec> option(String name) {
    if (entry(name).isPresent()) {
      return Optional.ofNullable(command.findOption(name.startsWith(TAG) ? "--tag" : "--against"));
    }
    return command.options().stream()
        .filter(it -> !it.hidden() && !it.usageHelp() && !it.versionHelp())
        .filter(it -> ParameterNames.match(name, "orca" + it.longestName()))
        .findFirst();
  }

  private static boolean isOfBaseline(String name) {
    return name.toLowerCase(Locale.ROOT).startsWith("orca.baseline") || name.startsWith(AGAINST);
  }

  private static boolean isOfCheck(String name) {
    return name.matches("orca\\.(test|only|config|jvmArgs|param.*)");
  }

  /** Returns some of the given settings for an offered command, each after a blank. */
  private String repeated(Predicate<String> selected) {
    return given.keySet().stream()
        .filter(name -> isKnown(name) && ParameterNames.find(name, NOT_REPEATED).isEmpty())
        .filter(selected)
        .map(name -> " " + Commands.quote("-D" + name + "=" + shown(name)))
        .collect(joining());
  }

  /** Returns a setting's value, or a mask if the value could hold a secret. */
  private String shown(String name) {
    String value = given.getOrDefault(name, "");
    String kind = option(name).map(OptionSpec::paramLabel).orElse("");
    boolean mayHoldSecret =
        name.matches("orca\\.(args|jvmArgs)")
            || (kind.equals("ADDRESS") && !Addresses.serverOnly(value).equals(value))
            || (kind.contains("URL") && !Addresses.shown(value).equals(value));
    return mayHoldSecret && !value.isEmpty()
        ? "***"
        : SecretNames.masked(name.replaceFirst("^orca\\.(param|against)\\.", ""), value);
  }

  private static Map<String, String> decode(String lines) {
    Map<String, String> settings = new TreeMap<>();
    for (String line : lines.lines().toList()) {
      String[] parts = line.split("=", 2);
      settings.put(URLDecoder.decode(parts[0], UTF_8), URLDecoder.decode(parts[1], UTF_8));
    }
    return settings;
  }
}
