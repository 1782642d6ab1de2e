package io.orcastrike.importer.internal.read;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.IParameterConsumer;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.UnmatchedArgumentException;

/**
 * The options of a curl command, up to its end or to {@code --next}.
 *
 * @param all in the order given, by their long names; a URL is a {@code --url}
 */
record CurlOptions(List<Field> all) {
  private static final String WITH_VALUE =
      """
      -X,--request -H,--header -A,--user-agent -e,--referer -b,--cookie -u,--user -r,--range --url
      -d,--data --data-ascii --data-raw --data-binary --data-urlencode --json --url-query -F,--form
      --form-string -T,--upload-file --oauth2-bearer --max-redirs --resolve
      """;
  private static final String FLAGS =
      "-G,--get -I,--head -L,--location -k,--insecure -g,--globoff --path-as-is -:,--next --http1.1"
          + " --http2 --http2-prior-knowledge ";

  /** Options that change nothing in a request, or only what the test's client decides itself. */
  private static final String IGNORED_WITH_VALUE =
      """
      -o,--output --output-dir -w,--write-out -D,--dump-header -c,--cookie-jar --stderr --trace
      --trace-ascii -m,--max-time --connect-timeout --retry --retry-delay --retry-max-time
      --keepalive-time --max-filesize --noproxy --proto --proto-redir
      """;

  private static final String IGNORED_FLAGS =
      """
      -s,--silent -S,--show-error -v,--verbose -i,--include --show-headers -f,--fail --fail-early
      --fail-with-body -#,--progress-bar --no-progress-meter -N,--no-buffer -O,--remote-name
      -J,--remote-header-name -R,--remote-time --create-dirs --trace-time -q,--disable --basic
      --retry-all-errors --retry-connrefused --compressed -4,--ipv4 -6,--ipv6
      --http3 --tlsv1.2 --tlsv1.3 --ssl-no-revoke --tcp-nodelay --no-keepalive
      """;

  /**
   * Parses the arguments of one command.
   *
   * @throws IllegalArgumentException if an option is not supported or lacks its value
   */
  static List<CurlOptions> parse(List<String> arguments) {
    List<Field> given = new ArrayList<>();
    try {
      parser(given).parseArgs(arguments.toArray(String[]::new));
    } catch (UnmatchedArgumentException e) {
      throw unsupported(e.getUnmatched().getFirst());
    } catch (CommandLine.ParameterException e) {
      throw new IllegalArgumentException("curl option needs a value: " + arguments.getLast(), e);
    }
    List<CurlOptions> groups = new ArrayList<>(List.of(new CurlOptions(new ArrayList<>())));
    for (Field option : given) {
      if (option.name().equals("--url") && option.value().startsWith("-")) {
        throw unsupported(option.value());
      } else if (option.name().equals("--next")) {
        groups.add(new CurlOptions(new ArrayList<>()));
      } else {
        groups.getLast().all().add(option);
      }
    }
    return groups;
  }

  private static CommandLine parser(List<Field> given) {
    CommandSpec curl = CommandSpec.create();
    addOptions(curl, WITH_VALUE + IGNORED_WITH_VALUE, true, given);
    addOptions(curl, FLAGS + IGNORED_FLAGS, false, given);
    curl.addPositional(
        PositionalParamSpec.builder()
            .index("0..*")
            .arity("0..*")
            .type(String[].class)
            .parameterConsumer(collector("--url", true, given))
            .build());
    return new CommandLine(curl)
        .setExpandAtFiles(false)
        .setTrimQuotes(false)
        .setSeparator("\0") // curl has none: -d=1 sends "=1"
        .setUnmatchedOptionsArePositionalParams(true);
  }

  private static void addOptions(
      CommandSpec curl, String options, boolean hasValue, List<Field> given) {
    for (String option : options.strip().split("\\s+", -1)) {
      String[] names = option.split(",", -1);
      curl.addOption(
          OptionSpec.builder(names)
              .arity(hasValue ? "1" : "0")
              .type(hasValue ? String.class : boolean.class)
              .parameterConsumer(collector(names[names.length - 1], hasValue, given))
              .build());
    }
  }

  /** Keeps the order across options, and takes a value even if it looks like an option. */
  private static IParameterConsumer collector(String name, boolean hasValue, List<Field> given) {
    return (rest, _, _) -> given.add(new Field(name, hasValue ? rest.pop() : ""));
  }

  /** Names the option without an attached value, which may be a password. */
  private static IllegalArgumentException unsupported(String word) {
    return new IllegalArgumentException(
        "unsupported curl option: " + word.replaceFirst("(?s)(--[\\w.-]*=?|-.).*", "$1"));
  }

  /** Returns the options whose names match a regular expression. */
  List<Field> named(String names) {
    return all.stream().filter(option -> option.name().matches(names)).toList();
  }

  List<String> values(String name) {
    return named(name).stream().map(Field::value).toList();
  }

  /** Returns the value that counts if an option is repeated. */
  Optional<String> last(String name) {
    return values(name).reversed().stream().findFirst();
  }

  boolean has(String name) {
    return !named(name).isEmpty();
  }
}
