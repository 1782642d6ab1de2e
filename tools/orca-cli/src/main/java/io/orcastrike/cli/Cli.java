package io.orcastrike.cli;

import io.orcastrike.api.internal.Addresses;
import io.orcastrike.api.internal.ControlCharacters;
import io.orcastrike.api.internal.SecretNames;
import io.orcastrike.api.internal.Tokens;
import io.orcastrike.cli.command.AclCommand;
import io.orcastrike.cli.command.CheckCommand;
import io.orcastrike.cli.command.CompareCommand;
import io.orcastrike.cli.command.CompletionCommand;
import io.orcastrike.cli.command.DemoCommand;
import io.orcastrike.cli.command.DoctorCommand;
import io.orcastrike.cli.command.DroneCommand;
import io.orcastrike.cli.command.DronesCommand;
import io.orcastrike.cli.command.EsCommand;
import io.orcastrike.cli.command.FindCommand;
import io.orcastrike.cli.command.GrafanaCommand;
import io.orcastrike.cli.command.ImportCommand;
import io.orcastrike.cli.command.KeysCommand;
import io.orcastrike.cli.command.KibanaCommand;
import io.orcastrike.cli.command.KubernetesCommand;
import io.orcastrike.cli.command.LeadCommand;
import io.orcastrike.cli.command.NewCommand;
import io.orcastrike.cli.command.ReportCommand;
import io.orcastrike.cli.command.RunCommand;
import io.orcastrike.cli.command.SinkCommand;
import io.orcastrike.cli.option.BuildSettings;
import io.orcastrike.cli.option.CommonOptions;
import io.orcastrike.cli.option.Configuration;
import io.orcastrike.cli.option.ConfigurationPrinter;
import io.orcastrike.cli.option.DurationConverter;
import io.orcastrike.cli.option.EmptyOptions;
import io.orcastrike.cli.option.LossPolicyConverter;
import io.orcastrike.cli.option.OutputOptions;
import io.orcastrike.cli.process.CliException;
import io.orcastrike.cli.process.LogbackSetup;
import io.orcastrike.cli.process.TestErrorExplainer;
import io.orcastrike.cli.terminal.Console;
import io.orcastrike.core.config.LossPolicy;
import io.orcastrike.core.internal.metrics.Shortage;
import io.orcastrike.core.internal.system.FullHeap;
import io.orcastrike.report.ResultFolder;
import io.orcastrike.result.Verdict;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/** Parses the command line, runs the command, and maps its outcome to an exit code. */
final class Cli {
  /** The one command that needs all the others loaded. */
  private static final String COMPLETION = "completion";

  private static final Pattern ADDRESS = Pattern.compile("://|:.*@");

  private final Console console;

  Cli(Console console) {
    this.console = console;
  }

  /** Runs a command and returns the exit code. */
  int run(String... arguments) {
    List<String> all = new ArrayList<>(List.of(arguments));
    try {
      addBuildSettings(all);
      Configuration configuration = Configuration.of(console, all);
      CommandLine line = commandLine(configuration, all);
      if (!configuration.isKnownTo(line)) { // loading all commands takes a third of a second
        configuration.requireKnown(commandLine(configuration, List.of()));
      }
      line.setExecutionExceptionHandler((thrown, _, _) -> failed(thrown, all));
      line.setExecutionStrategy(parsed -> execute(parsed, configuration));
      return printed(line.execute(forParser(line, all).toArray(String[]::new)));
    } catch (ParameterException e) {
      return handleUsageError(e, all.toArray(String[]::new));
    } catch (CliException problem) {
      return failed(problem, all);
    }
  }

  /** Adds the settings of the Maven or Gradle build that has started this command, if any. */
  private void addBuildSettings(List<String> arguments) throws CliException {
    if (arguments.isEmpty() || !BuildSettings.areIn(console.environment())) {
      return;
    }
    CommandLine root = commandLine(Configuration.of(console, arguments), arguments);
    CommandLine command = root.getSubcommands().getOrDefault(arguments.getFirst(), root);
    BuildSettings settings = new BuildSettings(console.environment(), command.getCommandSpec());
    settings.warnings().forEach(warning -> error("warning: " + warning));
    arguments.addAll(1, settings.arguments(arguments));
  }

  /** Turns {@code help run} into {@code run --help}, and leaves out empty options. */
  private static List<String> forParser(CommandLine root, List<String> arguments) {
    List<String> words = new ArrayList<>();
    Deque<String> rest = new ArrayDeque<>(arguments);
    CommandLine command = root;
    boolean wantsHelp = false;
    while (!rest.isEmpty() && !command.getSubcommands().isEmpty()) {
      String word = rest.remove();
      CommandLine next = command.getSubcommands().get(word);
      if (next != null) {
        command = next;
        words.add(word);
      } else if (word.equals("help")) {
        wantsHelp = true;
      } else { // an option, or an unknown command for the parser to report
        words.add(word);
        words.addAll(rest);
        return words;
      }
    }
    words.addAll(
        wantsHelp ? List.of("--help") : EmptyOptions.removeFrom(List.copyOf(rest), command));
    return words;
  }

  private int execute(ParseResult parsed, Configuration configuration) {
    Integer afterHelp = CommandLine.executeHelpRequest(parsed);
    if (afterHelp != null) {
      return afterHelp;
    }
    EmptyOptions.check(configuration, parsed);
    CommandSpec command = parsed.asCommandLineList().getLast().getCommandSpec();
    configuration.warnings(command).forEach(warning -> error("warning: " + warning));
    if (!clearFolder(command)) {
      return Verdict.USAGE.exitCode();
    }
    Optional<OutputOptions> output = options(command, OutputOptions.class);
    if (output.filter(it -> it.showConfig).isPresent()) {
      return showConfig(command.commandLine(), configuration);
    }
    options(command, CommonOptions.class).ifPresent(it -> LogbackSetup.verbose(it.verbose));
    output.ifPresent(it -> console.screen().quiet(it.quiet));
    return new CommandLine.RunLast().execute(parsed);
  }

  /** Returns a group of options, if the command has it. */
  private static <T> Optional<T> options(CommandSpec command, Class<T> type) {
    return command.mixins().values().stream()
        .map(CommandSpec::userObject)
        .filter(type::isInstance)
        .map(type::cast)
        .findFirst();
  }

  private int showConfig(CommandLine command, Configuration configuration) {
    try {
      console.print(ConfigurationPrinter.text(command.getParseResult(), configuration));
      return 0;
    } catch (CliException e) {
      throw new CommandLine.ExecutionException(command, e.getMessage(), e);
    }
  }

  /**
   * Sets an earlier run aside, so that a run that does not start leaves no old result behind.
   *
   * @return false if the folder was refused, and the reason printed
   */
  private boolean clearFolder(CommandSpec command) {
    Optional<Path> folder =
        options(command, OutputOptions.class)
            .filter(it -> !it.showConfig && !command.commandLine().isUsageHelpRequested())
            .map(it -> it.out);
    try {
      folder
          .map(console.directory()::resolve)
          .ifPresent(
              out -> ResultFolder.clear(out, text -> console.screen().line("warning: " + text)));
      return true;
    } catch (UncheckedIOException e) {
      error("orca: " + TestErrorExplainer.ofFolder(e).getMessage());
      return false;
    }
  }

  /** Returns an error code instead of success if printing failed. */
  private int printed(int exitCode) {
    if (!console.out().checkError()) {
      return exitCode;
    }
    console.screen().line("orca: cannot write the result to standard output");
    console.screen().line("  likely: the disk is full or the pipe was closed");
    return exitCode == 0 ? Verdict.INTERNAL_ERROR.exitCode() : exitCode;
  }

  /** Builds a parser for the requested command, or else for all commands. */
  CommandLine commandLine(Configuration configuration, List<String> arguments) {
    CommandLine line = new CommandLine(new Root());
    Map<String, Supplier<Object>> commands = commands(configuration);
    String asked = arguments.isEmpty() ? "" : arguments.getFirst();
    if (commands.containsKey(asked) && !asked.equals(COMPLETION)) {
      // Skip the other commands: reading their annotations takes a third of a second.
      commands.keySet().retainAll(Set.of(asked));
    }
    commands.forEach((name, command) -> line.addSubcommand(name, command.get()));
    addHelp(line);
    line.registerConverter(Duration.class, new DurationConverter());
    line.registerConverter(LossPolicy.class, new LossPolicyConverter());
    line.setDefaultValueProvider(configuration::defaultValue);
    line.setOut(
        new PrintWriter(console.out(), true, console.out().charset()) {
          @Override
          public void write(String text) {
            flush();
            console.print(text); // adapts it to the code page
          }
        });
    line.setColorScheme(
        CommandLine.Help.defaultColorScheme(
            console.outCapabilities().color() ? Ansi.ON : Ansi.OFF));
    HelpGroups.install(line);
    line.setUsageHelpAutoWidth(false).setUsageHelpWidth(100);
    line.setParameterExceptionHandler(
        (exception, args) -> {
          // The parser stopped at the error, and --out may come after it.
          exception.getCommandLine().getCommandSpec().parser().collectErrors(true);
          line.getCommandSpec().parser().collectErrors(true);
          // After an error in the very last argument, it would not read ORCA_OUT.
          line.parseArgs(Stream.concat(Stream.of(args), Stream.of("--")).toArray(String[]::new));
          return handleUsageError(exception, args);
        });
    return line;
  }

  /** Gives a command and all below it --help and --version. Their synopses start with examples. */
  private static void addHelp(CommandLine command) {
    command.getCommandSpec().mixinStandardHelpOptions(true);
    command.getCommandSpec().usageMessage().synopsisHeading("Examples:%n");
    command.getSubcommands().values().forEach(Cli::addHelp);
  }

  private Map<String, Supplier<Object>> commands(Configuration configuration) {
    Map<String, Supplier<Object>> commands = new LinkedHashMap<>();
    commands.put("demo", () -> new DemoCommand(console));
    commands.put("new", () -> new NewCommand(console));
    commands.put("import", () -> new ImportCommand(console));
    commands.put("check", () -> new CheckCommand(console, configuration));
    commands.put("run", () -> new RunCommand(console, configuration));
    commands.put("lead", () -> new LeadCommand(console, configuration));
    commands.put("find", () -> new FindCommand(console, configuration));
    commands.put("drone", () -> new DroneCommand(console, configuration));
    commands.put("drones", () -> new DronesCommand(console));
    commands.put(
        "kubernetes",
        () ->
            new CommandLine(new KubernetesCommand())
                .addSubcommand(new KubernetesCommand.Run(console, configuration)));
    commands.put("report", () -> new ReportCommand(console));
    commands.put("compare", () -> new CompareCommand(console));
    commands.put("doctor", () -> new DoctorCommand(console));
    commands.put("acl", () -> new AclCommand(console));
    commands.put("keys", () -> new KeysCommand(console));
    commands.put("grafana", () -> new GrafanaCommand(console));
    commands.put(
        "es", () -> new CommandLine(new EsCommand()).addSubcommand(new EsCommand.Setup(console)));
    commands.put(
        "kibana",
        () ->
            new CommandLine(new KibanaCommand())
                .addSubcommand(new KibanaCommand.Install(console))
                .addSubcommand(new KibanaCommand.Export(console)));
    commands.put(
        "sink",
        () ->
            new CommandLine(new SinkCommand())
                .addSubcommand(new SinkCommand.ReplayCommand(console)));
    commands.put(COMPLETION, () -> new CompletionCommand(console));
    return commands;
  }

  private int handleUsageError(ParameterException exception, String[] arguments) {
    CommandSpec command = exception.getCommandLine().getCommandSpec();
    error("orca: " + withoutCredentials(exception, arguments));
    console.screen().line("  try: " + command.qualifiedName() + " --help");
    clearFolder(command);
    return Verdict.USAGE.exitCode();
  }

  /** Masks the addresses and the secret parameters among the arguments that picocli quotes. */
  private static String withoutCredentials(ParameterException exception, String[] arguments) {
    // A misplaced argument may be meant for --sink, and have a secret in its path.
    UnaryOperator<String> mask =
        exception instanceof UnmatchedArgumentException
                || exception instanceof MissingParameterException
            ? Addresses::serverOnly
            : Addresses::rejected;
    String masked = plain(exception);
    for (String argument : arguments) {
      String value = argument.replaceFirst("^--?[\\w-]+=", "");
      String[] pair = value.splitWithDelimiters("[=:\\s]", 2); // the = may be mistyped
      if (pair.length == 3 && SecretNames.isSecret(pair[0], pair[2])) {
        masked = masked.replace(value, pair[0] + pair[1] + Tokens.MASK);
      }
      if (ADDRESS.matcher(value).find()) {
        masked = masked.replace(value, mask.apply(value));
      }
      masked = masked.replace(argument, SecretNames.maskedArgument(argument));
    }
    return masked;
  }

  /** Rewords picocli's error messages. */
  private static String plain(ParameterException exception) {
    String message =
        String.valueOf(exception.getMessage())
            .replace("option option", "option")
            .replaceAll("\\((\\w+=\\w+)\\) should be in KEY=VALUE format", "should be $1")
            .replace("is not a double", "is not a number such as 0.1")
            .replace("is not an int", "is not a whole number")
            .replace("is not a long", "is not a whole number");
    if (exception instanceof UnmatchedArgumentException unmatched) {
      if (!unmatched.isUnknownOption()) {
        message = "unexpected argument: " + String.join(" ", unmatched.getUnmatched());
        Set<String> commands = exception.getCommandLine().getSubcommands().keySet();
        if (!commands.isEmpty()) {
          message =
              "unknown command \"%s\"%n  available commands: %s"
                  .formatted(unmatched.getUnmatched().get(0), String.join(", ", commands));
        }
      } else if (triesToSetLoad(unmatched)) {
        message +=
            "\n"
                + "  the load is a line in the test's plan method, such as"
                + " users(50).hold(ofSeconds(60))\n"
                + "  for one run, --scale 2 doubles the load, and --max-duration 30s ends it early";
      } else if (!unmatched.getSuggestions().isEmpty()) {
        message += "%n  did you mean: ".formatted() + unmatched.getSuggestions().get(0);
      }
    }
    return message;
  }

  private static boolean triesToSetLoad(UnmatchedArgumentException exception) {
    return exception
            .getCommandLine()
            .getCommandSpec()
            .optionsMap()
            .keySet()
            .containsAll(List.of("--scale", "--max-duration"))
        && exception.getUnmatched().stream()
            .anyMatch(argument -> argument.matches("--(users|vus|rate|duration)(=.*)?"));
  }

  private int failed(Exception thrown, List<String> arguments) {
    boolean verbose = arguments.stream().anyMatch(word -> word.matches("-v|--verbose(=true)?"));
    int exitCode = Verdict.INTERNAL_ERROR.exitCode();
    @Nullable Throwable shown = thrown;
    if (thrown instanceof CliException problem) {
      error("orca: " + problem.getMessage());
      exitCode = problem.exitCode();
      shown = problem.getCause();
    } else if (thrown instanceof InvalidPathException invalid) {
      error("orca: invalid file name: " + invalid.getMessage());
      exitCode = Verdict.USAGE.exitCode();
    } else if (Shortage.isOfMemory(thrown)) {
      error("orca: " + FullHeap.reason());
      exitCode = Verdict.NOT_COMPLETED.exitCode();
    } else {
      error("orca: internal error: " + thrown + "%n  try: -v for the full stack trace".formatted());
    }
    if (verbose && shown != null) {
      StringWriter trace = new StringWriter();
      shown.printStackTrace(new PrintWriter(trace));
      error(trace.toString());
    }
    return exitCode;
  }

  /** Prints an error, which may quote a file or its name, without control characters. */
  private void error(String text) {
    text.lines()
        .forEach(
            line ->
                console
                    .screen()
                    .line(ControlCharacters.replace(line, c -> c == '\t' ? "\t" : "?")));
  }

  @Command(
      name = "orca",
      versionProvider = Version.class,
      header = "Runs load tests written in plain Java, on one machine or many.",
      customSynopsis = {
        "",
        "  orca demo                                 load test a demo shop for 20 s",
        "  orca new shop-load                        create a Maven project with a sample test",
        "  orca check shop-load --once               try its test once, and print every step",
        "  orca run shop-load                        run it, and write a report",
        "",
        "orca COMMAND [OPTIONS]; see orca COMMAND --help for details.",
      },
      commandListHeading = "")
  static final class Root {}

  /** The version of the jar. */
  static final class Version implements IVersionProvider {
    @Override
    public String[] getVersion() {
      @Nullable String version = Cli.class.getPackage().getImplementationVersion();
      return new String[] {"orca " + (version == null ? "(development build)" : version)};
    }
  }
}
