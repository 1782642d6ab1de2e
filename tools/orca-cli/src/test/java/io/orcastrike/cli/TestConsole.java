package io.orcastrike.cli;

import io.orcastrike.cli.terminal.Console;
import io.orcastrike.cli.terminal.Screen;
import io.orcastrike.core.internal.time.FreezeProofClock;
import io.orcastrike.report.internal.text.TerminalCapabilities;
import io.orcastrike.spi.Clock;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

/**
 * A console that captures its streams as text, and whose clock stands still while the JVM is
 * frozen.
 */
public final class TestConsole {
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();
  private final Map<String, String> environment = new HashMap<>();
  private Path directory = Path.of("");
  private Supplier<Clock> clocks = FreezeProofClock::new;

  public TestConsole in(Path folder) {
    directory = folder;
    return this;
  }

  public TestConsole with(String variable, String value) {
    environment.put(variable, value);
    return this;
  }

  /** Keeps a busy machine from making a run invalid. */
  public TestConsole toleratingLag() {
    return with("ORCA_MAX_LAG", "10s");
  }

  /** For runs that must agree on the time with a probe or with another process. */
  public TestConsole onSystemClock() {
    clocks = Clock::system;
    return this;
  }

  public TestConsole on(Clock clock) {
    clocks = () -> clock;
    return this;
  }

  /** Returns one of the same place, environment and clock, with nothing printed yet. */
  public TestConsole again() {
    TestConsole fresh = new TestConsole().in(directory);
    fresh.environment.putAll(environment);
    fresh.clocks = clocks;
    return fresh;
  }

  public Console console() {
    return new Console(
        new PrintStream(out, true, StandardCharsets.UTF_8),
        new Screen(new PrintStream(err, true, StandardCharsets.UTF_8)),
        environment,
        directory,
        clocks.get(),
        TerminalCapabilities.PLAIN,
        TerminalCapabilities.PLAIN);
  }

  /** Runs a command, and checks that the parser accepts each one that it prints as a next step. */
  public int run(String... arguments) {
    int printed = out.toString(StandardCharsets.UTF_8).length();
    Console console = console();
    int exitCode = new Cli(console).run(arguments);
    OfferedCommands.in(out.toString(StandardCharsets.UTF_8).substring(printed))
        .forEach(command -> OfferedCommands.parse(command, console));
    return exitCode;
  }

  /** Returns the output, with each wrapped sentence or command of an answer on one line. */
  public String out() {
    return unwrapped(out.toString(StandardCharsets.UTF_8));
  }

  public static String unwrapped(String summary) {
    return summary.replaceAll("( \\\\)?\\R {13}(?=\\S)", " ");
  }

  public String err() {
    return err.toString(StandardCharsets.UTF_8);
  }
}
