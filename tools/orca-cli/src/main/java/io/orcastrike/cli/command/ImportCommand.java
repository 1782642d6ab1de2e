package io.orcastrike.cli.command;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.api.internal.TextFiles;
import io.orcastrike.cli.option.CommonOptions;
import io.orcastrike.cli.option.LoadOptions;
import io.orcastrike.cli.process.CliException;
import io.orcastrike.cli.source.ProjectTemplate;
import io.orcastrike.cli.terminal.Console;
import io.orcastrike.core.internal.net.TimeLimit;
import io.orcastrike.importer.TestFromRecording;
import io.orcastrike.report.internal.text.TerminalText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Scanner;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code orca import}. */
@Command(
    name = "import",
    header = "Generates a load test from a browser recording.",
    customSynopsis = {
      "",
      "  orca import visit.har                      creates VisitTest.java",
      "  orca import --curl \"$(cat command.txt)\"    from a browser's \"copy as cURL\"",
      "",
      "orca import [OPTIONS] [FILE]",
    },
    footer = {
      "",
      "Passwords are not copied: the test reads them as secrets. See docs/guides/record.md."
    })
public final class ImportCommand implements Callable<Integer> {
  private static final Duration TIME_LIMIT = Duration.ofMinutes(1);

  private static final int MAX_COLUMNS = 500;

  /** A line that begins a curl command. JSON and YAML indent the text of their examples. */
  private static final Pattern CURL =
      Pattern.compile("(?m)(\\A\\s*|^)(\\$ )?([\\w.:/\\\\-]*[/\\\\])?curl(\\.exe)?\\s");

  private static final int MAX_SEARCHED = 8_192;

  private final Console console;

  @Parameters(
      paramLabel = "FILE",
      arity = "0..1",
      description =
          "A HAR file, saved by a browser's network tools or by Playwright; or a text file with"
              + " curl commands.")
  private @Nullable Path har;

  @Option(names = "--curl", paramLabel = "COMMAND", description = "Instead of FILE: curl commands.")
  private @Nullable String curl;

  @Option(
      names = "--name",
      paramLabel = "CLASS",
      description = "Class name; by default based on the file name.")
  private @Nullable String name;

  @Option(
      names = "--host",
      paramLabel = "HOST",
      description =
          "Also include calls to this host; may be repeated. Other hosts are skipped unless the"
              + " user logged in there, or they are subdomains that served a page.")
  private List<String> hosts = new ArrayList<>();

  @Option(names = "--resources", description = "Load pages with their images, scripts and styles.")
  private boolean resources;

  @Mixin CommonOptions common = new CommonOptions(); // applied by Cli

  public ImportCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws CliException, InterruptedException {
    if ((har == null) == (curl == null)) {
      throw LoadOptions.invalidOption("specify either FILE or --curl", "orca import --help");
    }
    String type = name == null ? typeName() : name;
    if (!type.matches("[A-Z]\\w*")) {
      throw LoadOptions.invalidOption(
          "--name must be a valid class name, was " + type, "--name VisitTest");
    }
    TestFromRecording test = within(TIME_LIMIT, () -> test(type));
    requireAbsent(type + ".java");
    if (!test.users().isEmpty()) {
      requireAbsent(type + ".csv");
      write(type + ".csv", test.users());
    }
    write(type + ".java", test.source());
    console.print(summary(type, test));
    return 0;
  }

  /**
   * Gives up on an import that takes too long or too much memory. Regular expressions and parsers
   * cannot be interrupted, so its thread is left to end with the process.
   */
  static <T> T within(Duration limit, Callable<T> work) throws CliException, InterruptedException {
    try {
      return TimeLimit.call(Thread.ofPlatform().daemon().name("orca-import"), limit, work);
    } catch (TimeoutException _) {
      throw tooLarge("not done after " + Formats.duration(limit));
    } catch (ExecutionException e) {
      switch (e.getCause()) {
        case CliException problem -> throw problem;
        case StackOverflowError _ -> throw tooLarge("a value is too long or too deeply nested");
        case VirtualMachineError _ ->
            throw tooLarge(
                "out of memory, with a heap of %s; raise -Xmx in ORCA_JAVA_OPTS"
                    .formatted(Formats.bytes(Runtime.getRuntime().maxMemory())));
        case null, default -> throw new IllegalStateException(e.getCause());
      }
    }
  }

  private static CliException tooLarge(String reason) {
    return CliException.of(
        "cannot import the recording: " + reason,
        "orca import",
        "it is very large, or was crafted to be slow",
        "record a shorter visit");
  }

  private TestFromRecording test(String type) throws CliException {
    Path directory = console.directory();
    boolean isCurl = har == null;
    try {
      if (har == null) {
        return TestFromRecording.ofCurl(String.valueOf(curl), type, directory);
      }
      // cmd.exe cannot pass several lines as an argument, so commands may be in a file.
      Optional<String> commands = commands(directory.resolve(har));
      isCurl = commands.isPresent();
      return isCurl
          ? TestFromRecording.ofCurl(commands.get(), type, directory)
          : TestFromRecording.ofHar(directory.resolve(har), type, hosts, resources);
    } catch (IOException | IllegalArgumentException e) {
      String what = TerminalText.brief("cannot read the recording: " + e.getMessage(), MAX_COLUMNS);
      String where = har == null ? "--curl" : TerminalText.harmless(har.toString());
      if (har != null && Files.notExists(directory.resolve(har))) {
        throw CliException.of(
            "recording not found",
            where,
            "a wrong path",
            "name the file that your browser saved; docs/guides/record.md shows how to make one");
      }
      if (isCurl) {
        throw CliException.of(
            what,
            where,
            "the command uses something that a test cannot reproduce",
            "edit the command; docs/guides/record.md lists what is supported");
      }
      throw e instanceof IOException
          ? CliException.of(
              what,
              where,
              "the file is not a recording, or is damaged",
              "import curl commands, or a browser's recording: in its network tools, \"save all as"
                  + " HAR with content\"")
          : CliException.of(
              what,
              where,
              "it holds something that a test cannot reproduce",
              "record less; docs/reference/limits.md lists the limits");
    }
  }

  /** Returns the text of a file if it has curl commands. */
  private static Optional<String> commands(Path file) throws IOException {
    try {
      // A pipe can be read only once.
      boolean isCurl =
          file.toString().matches(".*\\.(curl|sh)") || (Files.isRegularFile(file) && hasCurl(file));
      return isCurl ? Optional.of(TextFiles.read(file)) : Optional.empty();
    } catch (IllegalArgumentException e) {
      throw new IOException(e.getMessage(), e); // it is not text
    }
  }

  private static boolean hasCurl(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      return new Scanner(TextFiles.lenientReader(in)).findWithinHorizon(CURL, MAX_SEARCHED) != null;
    }
  }

  private String typeName() {
    String file = har == null ? "request" : String.valueOf(har.getFileName());
    String type = ProjectTemplate.typeName(file.replaceFirst("\\.\\w+$", "")) + "Test";
    // A class cannot begin with a digit, or have the name of the interface that it implements.
    return type.replace("TestTest", "Test").replaceFirst("^(?=\\d|LoadTest$)", "Visit");
  }

  private void requireAbsent(String file) throws CliException {
    Path path = console.directory().resolve(file);
    if (Files.exists(path)) {
      throw CliException.of(
          "file already exists: " + file, path, "it was created earlier", "--name Other");
    }
  }

  private void write(String file, String text) throws CliException {
    Path path = console.directory().resolve(file);
    try {
      Files.writeString(path, text);
    } catch (IOException e) {
      throw CliException.of(
          "cannot write the test: " + e.getMessage(),
          path,
          "no write permission for the folder",
          "ls -ld .");
    }
  }

  private static String summary(String type, TestFromRecording test) {
    StringBuilder text =
        new StringBuilder(
            "created\n  %s.java, %s %s\n"
                .formatted(type, test.calls(), test.calls() == 1 ? "call" : "calls"));
    if (!test.users().isEmpty()) {
      text.append("  %s.csv, one user (add more as needed)\n".formatted(type));
    }
    if (!test.hosts().isEmpty()) {
      text.append("\nother hosts that get load\n");
      test.hosts().forEach((name, url) -> text.append(item("--param " + name + "=" + url)));
    }
    if (!test.leftOut().isEmpty()) {
      text.append("\nskipped\n");
      test.leftOut().forEach((what, count) -> text.append(item(what + ": " + count)));
    }
    if (!test.differences().isEmpty()) {
      text.append("\ndifferences from the recording\n");
      test.differences().forEach(each -> text.append(item(each)));
    }
    List<String> constants =
        TestFromRecording.describeRecordedValues(type + ".java", test.source());
    if (!constants.isEmpty()) {
      text.append('\n').append(String.join("\n", constants)).append('\n');
    }
    if (test.isSanitized()) {
      text.append(
          """

          The recording has no cookies and no tokens. If a step fails with 401 or 403, save it again:
          Chrome has "Export HAR (with sensitive data)".
          """);
    }
    String secrets =
        test.secrets().stream()
            .map(name -> "ORCA_SECRET_%s=… ".formatted(name.toUpperCase(Locale.ROOT)))
            .collect(Collectors.joining());
    return text.append("\nnext\n  %sorca check --once %s.java\n".formatted(secrets, type))
        .toString();
  }

  /** Returns a line of a list, whose text may come from the recording. */
  private static String item(String text) {
    return "  " + TerminalText.harmless(text) + "\n";
  }
}
