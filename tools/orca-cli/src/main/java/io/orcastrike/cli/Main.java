package io.orcastrike.cli;

import io.orcastrike.cli.process.ExitDeadline;
import io.orcastrike.cli.process.HeapGuard;
import io.orcastrike.cli.terminal.Console;
import io.orcastrike.core.internal.protocol.CodecWarmUp;
import java.io.PrintStream;
import java.util.Locale;
import java.util.Set;

/** The program {@code orca}. */
public final class Main {
  /** The commands that lead a run or take part in one. */
  private static final Set<String> WITH_RUN = Set.of("demo", "run", "find", "lead", "drone");

  private Main() {}

  /** Runs a command, and ends the process with its exit code. */
  public static void main(String[] arguments) {
    Locale.setDefault(Locale.ENGLISH); // a test formats the same on every drone, wherever it is
    // The launchers set this only to silence the JVM, which has read it by now. Netty would take it
    // as a request to use Unsafe.
    System.getProperties().remove("sun.misc.unsafe.memory.access", "allow");
    String command = arguments.length > 0 ? arguments[0] : "";
    if (WITH_RUN.contains(command)) {
      Thread.ofPlatform().daemon().name("orca-warm-up").start(CodecWarmUp::run);
      ExitDeadline.enforce();
    }
    Console console = Console.ofThisProcess();
    PrintStream printed = console.screen().printed();
    System.setOut(printed); // keeps a test's output apart from the result
    System.setErr(printed);
    int exitCode = run(console, arguments);
    ExitDeadline.set(exitCode);
    System.exit(exitCode); // threads leaked by a test must not keep the process alive
  }

  private static int run(Console console, String[] arguments) {
    HeapGuard heap = HeapGuard.install();
    try {
      return heap.exitCode(new Cli(console).run(arguments));
    } catch (OutOfMemoryError _) {
      heap.outOfMemory();
      return heap.exitCode(0);
    }
  }
}
