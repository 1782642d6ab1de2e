package io.orcastrike.cli.option;

import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import io.orcastrike.cli.process.CliException;
import io.orcastrike.cli.terminal.Console;
import io.orcastrike.core.internal.bundle.TestEnvironment;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Supplies options not given as flags: from {@code ORCA_…} variables, then the {@code --config}
 * file.
 */
public final class Configuration {
  /** Maps, which are added to rather than replaced: ORCA_PARAM_rate=200, or a map in the file. */
  private static final Set<String> MAPS = Set.of("param", "tag");

  /** Not looked up in the environment or the file. */
  private static final Set<String> OF_FLAGS_ONLY = Set.of("config", "iteration", "show-config");

  /**
   * A key means the same for every command. So where an option's name means something else in other
   * commands, its key starts with the name of its command.
   */
  static final Set<String> QUALIFIED =
      Set.of(
          "check-from",
          "compare-out",
          "drone-max-duration",
          "import-name",
          "kubernetes-namespace",
          "new-repository",
          "report-out");

  public record Value(String text, String origin, boolean isVariable) {}

  private final Map<String, String> environment;
  private final String fileName;
  private final Map<String, Object> file;

  private Configuration(
      Map<String, String> environment, String fileName, Map<String, Object> file) {
    this.environment = environment;
    this.fileName = fileName;
    this.file = file;
  }

  /** Reads the environment, and the file named by the last --config or by ORCA_CONFIG. */
  public static Configuration of(Console console, List<String> arguments) throws CliException {
    String name = console.environment().getOrDefault("ORCA_CONFIG", "");
    for (int i = 0; i < arguments.size(); i++) {
      String argument = arguments.get(i);
      if (argument.startsWith("--config=")) {
        name = argument.substring("--config=".length());
      } else if (argument.equals("--config") && i + 1 < arguments.size()) {
        name = arguments.get(i + 1);
      }
    }
    Map<String, Object> file =
        name.isEmpty() ? Map.of() : Yaml.read(console.directory().resolve(name));
    return new Configuration(console.environment(), name, file);
  }

  /** Tells whether a command has every key of the file as an option. */
  public boolean isKnownTo(CommandLine command) {
    return file.entrySet().stream().allMatch(entry -> isKnown(entry, keys(command)));
  }

  /**
   * Returns the value for an option without a flag, or null. This class does not implement
   * picocli's interface for it, because the JVM would then leave the class out of its archive.
   */
  public @Nullable String defaultValue(ArgSpec argument) {
    return argument instanceof OptionSpec option
        ? find(option).map(Value::text).orElse(null)
        : null;
  }

  /** Returns the value of a non-map option. */
  Optional<Value> find(OptionSpec option) {
    String key = key(option);
    return isKey(option) && !MAPS.contains(key) ? find(key) : Optional.empty();
  }

  /** Returns the value of a key. The environment overrides the file. */
  public Optional<Value> find(String key) {
    String variable = variable(key);
    String text = environment.get(variable);
    if (text != null) {
      return Optional.of(new Value(text, variable, true));
    }
    return Optional.ofNullable(file.get(key))
        .map(value -> new Value(String.valueOf(value), fileName, false));
  }

  /** Returns a map option's entries. The environment overrides the file. */
  public Map<String, Value> map(String key) {
    Map<String, Value> entries = new TreeMap<>();
    if (file.get(key) instanceof Map<?, ?> map) {
      map.forEach(
          (name, value) ->
              entries.put(String.valueOf(name), new Value(String.valueOf(value), fileName, false)));
    }
    String prefix = variable(key) + "_";
    new TestEnvironment(environment)
        .named(prefix)
        .forEach((name, value) -> entries.put(name, new Value(value, prefix + name, true)));
    return entries;
  }

  /** Tells whether an option can come from elsewhere than a flag. */
  public static boolean isKey(OptionSpec option) {
    String key = key(option);
    return !option.usageHelp()
        && !option.versionHelp()
        && !OF_FLAGS_ONLY.contains(key)
        && (!option.typeInfo().isMap() || MAPS.contains(key));
  }

  /** Refuses a key of the file that no command has as an option. */
  public void requireKnown(CommandLine commands) throws CliException {
    Set<String> known = keys(commands);
    for (Map.Entry<String, Object> entry : file.entrySet()) {
      if (!isKnown(entry, known)) {
        throw CliException.of(
            "unknown configuration key \"%s\"%s"
                .formatted(entry.getKey(), entry.getValue() instanceof Map ? " with a map" : ""),
            fileName,
            "a misspelled key",
            "one of " + String.join(", ", known));
      }
    }
  }

  private static boolean isKnown(Map.Entry<String, Object> entry, Set<String> keys) {
    return keys.contains(entry.getKey())
        && entry.getValue() instanceof Map == MAPS.contains(entry.getKey());
  }

  /** Returns the keys of a command's options, and of its subcommands'. */
  private static Set<String> keys(CommandLine command) {
    Set<String> keys = new TreeSet<>();
    command.getCommandSpec().options().stream()
        .filter(Configuration::isKey)
        .forEach(option -> keys.add(key(option)));
    command.getSubcommands().values().forEach(each -> keys.addAll(keys(each)));
    return keys;
  }

  public static String variable(String key) {
    return "ORCA_" + key.toUpperCase(Locale.ROOT).replace('-', '_');
  }

  /** Returns an option's key in the file, from which its variable is derived. */
  public static String key(OptionSpec option) {
    String name = option.longestName().replaceFirst("^--", "");
    String qualified =
        option.command().qualifiedName().replaceFirst("^orca (\\S+).*", "$1-") + name;
    return QUALIFIED.contains(qualified) ? qualified : name;
  }

  /** Loaded only where there is a file. */
  private static final class Yaml {
    private Yaml() {}

    static Map<String, Object> read(Path file) throws CliException {
      Map<String, Object> values;
      try {
        ObjectMapper mapper = new ObjectMapper(new YAMLFactory());
        JsonNode tree = mapper.readTree(file.toFile());
        if (tree.isMissingNode() || tree.isNull()) {
          return Map.of(); // nothing but comments
        }
        values = mapper.convertValue(tree, new TypeReference<>() {});
      } catch (JsonProcessingException e) {
        throw CliException.of(
            "the configuration is not a YAML map: " + withoutExcerpts(e.getOriginalMessage()),
            file + (e.getLocation() == null ? "" : ", line " + e.getLocation().getLineNr()),
            "a typo",
            "lines such as \"drones: 3\"");
      } catch (IllegalArgumentException e) {
        throw CliException.of(
            "the configuration is not a YAML map",
            file,
            "a list or a scalar at the top level",
            "lines such as \"drones: 3\"");
      } catch (IOException e) {
        throw CliException.of(
            "cannot read the configuration: " + e.getMessage(),
            file.toAbsolutePath(),
            "a wrong path",
            "ls " + file.toAbsolutePath().getParent());
      }
      return values;
    }

    /** Omits the indented lines, which quote the file and so perhaps a password. */
    private static String withoutExcerpts(String message) {
      return message.lines().filter(line -> line.matches("\\S.*")).collect(joining(", "));
    }
  }
}
