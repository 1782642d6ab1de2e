package io.orcastrike.cli.option;

import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLParser;
import io.orcastrike.api.ParameterException;
import io.orcastrike.api.internal.ParameterNames;
import io.orcastrike.api.internal.TextFiles;
import io.orcastrike.cli.process.CliException;
import io.orcastrike.cli.terminal.Console;
import io.orcastrike.core.internal.settings.IgnoredSettings;
import io.orcastrike.core.internal.settings.TestEnvironment;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Supplies options not given as flags: from {@code ORCA_…} variables, then the {@code --config}
 * file.
 */
public final class Configuration {
  /** Maps, which are added to rather than replaced: ORCA_PARAM_rate=200, or a map in the file. */
  private static final Set<String> MAPS = Set.of("param", "against", "tag");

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

  /**
   * The keys that limit a drone or secure a connection. Other empty options count as unset, but for
   * these a script that failed to look up a value would silently remove a protection.
   */
  static final Set<String> NEVER_EMPTY =
      Set.of(
          "allow",
          "target",
          "max-rate",
          "max-users",
          "drone-max-duration",
          "runs",
          "trust",
          "sign-with",
          "trust-certificates",
          "es-certificates",
          "metrics-certificates",
          "jvm-require-tls");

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
      String given = "";
      if (argument.startsWith("--config=")) {
        given = argument.substring("--config=".length());
      } else if (argument.equals("--config") && i + 1 < arguments.size()) {
        given = arguments.get(i + 1);
      }
      name = given.isEmpty() ? name : given;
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
    // Picocli would expand ${NAME} in the value, and reads $$ as $.
    return argument instanceof OptionSpec option
        ? find(option).map(value -> value.text().replace("$", "$$")).orElse(null)
        : null;
  }

  /** Returns the value of a non-map option. */
  Optional<Value> find(OptionSpec option) {
    String key = key(option);
    return isKey(option) && !MAPS.contains(key) ? find(key) : Optional.empty();
  }

  /** Returns the value of a key, unless it is empty. The environment overrides the file. */
  public Optional<Value> find(String key) {
    return values(key).stream().filter(value -> !value.text().isEmpty()).findFirst();
  }

  /** Returns where a key is set to nothing, unless a value overrides that. */
  public Optional<String> emptyIn(String key) {
    return values(key).stream()
        .findFirst()
        .filter(value -> value.text().isEmpty())
        .map(value -> value.isVariable() ? value.origin() : key + " in " + value.origin());
  }

  /** Returns what the environment and the file have for a key, in that order. */
  private List<Value> values(String key) {
    List<Value> values = new ArrayList<>();
    String variable = variable(key);
    String text = environment.get(variable);
    if (text != null) {
      values.add(new Value(text, variable, true));
    }
    if (file.get(key) instanceof String written) {
      values.add(new Value(written, fileName, false));
    }
    return values;
  }

  /**
   * Returns the entries of a map option that its flags leave in effect. The environment overrides
   * the file.
   *
   * @param flags the names that the command line gives
   */
  public Map<String, Value> map(String key, Set<String> flags) throws CliException {
    Map<String, Value> entries = new TreeMap<>();
    if (file.get(key) instanceof Map<?, ?> map) {
      map.forEach(
          (name, value) ->
              entries.put(String.valueOf(name), new Value(String.valueOf(value), fileName, false)));
    }
    if (!key.equals("tag")) {
      ParameterNames.override(entries, ofVariables(key, parameterVariables(key)));
      ParameterNames.remove(entries, flags);
    } else {
      Map<String, String> variables = new TestEnvironment(environment).named(variable(key) + "_");
      variables.values().removeIf(String::isEmpty);
      entries.putAll(ofVariables(key, variables));
      entries.values().removeIf(value -> value.text().isEmpty());
      entries.keySet().removeAll(flags);
    }
    return entries;
  }

  private Map<String, String> parameterVariables(String key) throws CliException {
    try {
      return new TestEnvironment(environment).parameters(variable(key) + "_");
    } catch (ParameterException e) {
      throw CliException.of(
          String.valueOf(e.getMessage()),
          "the environment",
          "a CI server has set one of them, in upper case",
          "env | grep ^" + variable(key) + "_");
    }
  }

  private static Map<String, Value> ofVariables(String key, Map<String, String> texts) {
    Map<String, Value> values = new TreeMap<>();
    texts.forEach(
        (name, text) -> values.put(name, new Value(text, variable(key) + "_" + name, true)));
    return values;
  }

  /** Returns a warning for each variable that configures runs, but not those of this command. */
  public List<String> warnings(CommandSpec command) {
    if (!command.qualifiedName().matches("orca (run|lead|find)")) {
      return List.of();
    }
    Map<String, String> unread = new TreeMap<>(environment);
    unread.values().removeIf(String::isEmpty);
    String logins = "(JVM|METRICS)(_\\d+)?_(USER|PASSWORD|TOKEN)(_FILE)?";
    unread.keySet().removeIf(name -> name.matches("ORCA_(TAG_.*|" + logins + ")"));
    command.options().stream()
        .filter(option -> !option.typeInfo().isMap())
        .forEach(option -> unread.remove(variable(key(option))));
    if (command.findOption("--against") != null) {
      unread.keySet().removeIf(name -> name.startsWith("ORCA_AGAINST_"));
    }
    return IgnoredSettings.warnings(command.qualifiedName(), unread.keySet());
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
            "an option from orca help COMMAND, without the leading --");
      }
    }
  }

  private static boolean isKnown(Map.Entry<String, Object> entry, Set<String> keys) {
    return keys.contains(entry.getKey())
        && (entry.getValue().equals("")
            || entry.getValue() instanceof Map == MAPS.contains(entry.getKey()));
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
    /** The line of a syntax error. Jackson's location is that of the last valid token. */
    private static final Pattern MARK =
        Pattern.compile("(?s)(?:while parsing.*|.*?)\n in 'reader', line (\\d+)");

    private Yaml() {}

    static Map<String, Object> read(Path file) throws CliException {
      try (YAMLParser parser = new YAMLFactory().createParser(TextFiles.readSmall(file))) {
        JsonToken first = nextDocument(parser);
        if (first == null) {
          return Map.of(); // nothing but comments
        }
        if (first != JsonToken.START_OBJECT) {
          throw new JsonParseException(parser, "found a list or a scalar at the top level");
        }
        Map<String, Object> options = options(parser);
        if (nextDocument(parser) != null) {
          throw new JsonParseException(parser, "found a second document; remove the ---");
        }
        return options;
      } catch (JsonProcessingException e) {
        Matcher mark = MARK.matcher(e.getOriginalMessage());
        String line = e.getLocation() == null ? "" : ", line " + e.getLocation().getLineNr();
        throw CliException.of(
            "invalid configuration file: " + withoutExcerpts(e.getOriginalMessage()),
            file + (mark.lookingAt() ? ", line " + mark.group(1) : line),
            "a typo",
            "lines such as \"drones: 3\"");
      } catch (IllegalArgumentException e) {
        throw new CliException("invalid configuration file: " + e.getMessage());
      } catch (IOException e) {
        throw CliException.of(
            "cannot read the configuration: "
                + (e instanceof NoSuchFileException ? "no such file" : e),
            file.toAbsolutePath(),
            "a wrong path",
            "ls " + file.toAbsolutePath().getParent());
      }
    }

    /** Returns the first token of the next document that is not empty; null at the end. */
    private static @Nullable JsonToken nextDocument(YAMLParser parser) throws IOException {
      JsonToken token = parser.nextToken();
      while (token != null && isBlank(parser)) {
        token = parser.nextToken();
      }
      return token;
    }

    /** Reads each value as text or as a map of texts. YAML's types would turn 1.10 into 1.1. */
    private static Map<String, Object> options(YAMLParser parser) throws IOException {
      Map<String, Object> options = new LinkedHashMap<>();
      while (parser.nextToken() == JsonToken.FIELD_NAME) {
        String key = newKey(parser, options);
        if (parser.nextToken() == JsonToken.START_OBJECT) {
          options.put(key, texts(parser));
        } else if (MAPS.contains(key) && !isBlank(parser)) {
          throw new JsonParseException(
              parser,
              key + " needs indented lines of \"name: value\", with a space after the colon");
        } else {
          options.put(key, isBlank(parser) ? "" : text(parser, key));
        }
      }
      return options;
    }

    private static Map<String, String> texts(YAMLParser parser) throws IOException {
      Map<String, String> texts = new LinkedHashMap<>();
      while (parser.nextToken() == JsonToken.FIELD_NAME) {
        String name = newKey(parser, texts);
        parser.nextToken();
        texts.put(name, text(parser, name));
      }
      return texts;
    }

    private static String newKey(YAMLParser parser, Map<String, ?> earlier) throws IOException {
      String key = parser.currentName();
      if (key.contains("\u00a0")) {
        throw new JsonParseException(parser, "found a no-break space; type an ordinary one");
      }
      if (earlier.containsKey(key)) {
        throw new JsonParseException(parser, "\"%s\" is there twice".formatted(key));
      }
      return key;
    }

    private static String text(YAMLParser parser, String key) throws IOException {
      if (!parser.currentToken().isScalarValue() || parser.isCurrentAlias()) {
        throw new JsonParseException(
            parser,
            "\"%s\" has a list, a map or an alias; write one value, in quotes".formatted(key));
      }
      if (parser.getTypeId() != null) {
        throw new JsonParseException(
            parser, "the value of \"%s\" starts with !; put it in quotes".formatted(key));
      }
      return parser.getText();
    }

    private static boolean isBlank(YAMLParser parser) throws IOException {
      return parser.getTypeId() == null
          && (parser.currentToken() == JsonToken.VALUE_NULL || "".equals(parser.getText()));
    }

    /** Omits the indented lines, which quote the file and so perhaps a password. */
    private static String withoutExcerpts(String message) {
      return message.lines().filter(line -> line.matches("\\S.*")).collect(joining(", "));
    }
  }
}
