package io.orcastrike.plugin;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.maven.plugin.MojoExecutionException;
import org.jspecify.annotations.Nullable;

/** One invocation of Orca's command line. It does not outlive a Maven that is stopped. */
final class OrcaProcess {
  private static final long SIGNAL_SECONDS = 2;
  private static final long STOP_SECONDS = 60;

  private final ProcessBuilder builder;
  private final Set<String> kept = new HashSet<>();

  /**
   * @param interactive whether Orca may take over Maven's terminal, if there is one
   */
  @SuppressWarnings("SystemConsoleNull") // a console that is no terminal can be inherited too
  OrcaProcess(List<String> command, File directory, boolean interactive) {
    builder = new ProcessBuilder(new ArrayList<>(command)).directory(directory);
    if (interactive && System.console() != null) {
      builder.inheritIO();
    } else {
      builder.redirectErrorStream(true);
    }
  }

  /** Keeps inherited variables in effect: later values for them or their options are left out. */
  void keep(Set<String> variables) {
    kept.addAll(variables);
  }

  /** Adds an option, unless its value is null or empty. */
  OrcaProcess option(String name, @Nullable Object value) {
    String variable = "ORCA" + name.replaceAll("-+", "_").toUpperCase(Locale.ROOT);
    if (value != null && !value.toString().isEmpty() && !kept.contains(variable)) {
      builder.command().add(name + "=" + value);
    }
    return this;
  }

  /** Adds an option without a value, if it is set. */
  OrcaProcess flag(String name, boolean set) {
    if (set) {
      builder.command().add(name);
    }
    return this;
  }

  /** Sets an environment variable, unless the value is null or empty. */
  OrcaProcess variable(String name, @Nullable String value) {
    if (value != null && !value.isEmpty() && !kept.contains(name)) {
      builder.environment().put(name, value);
    }
    return this;
  }

  /** Sets the test's parameters. Unlike arguments, variables keep their quotes on Windows. */
  OrcaProcess parameters(TestParameters parameters) throws MojoExecutionException {
    parameters.addTo(builder.environment());
    if (File.separatorChar == '/') { // Windows passes variables on in UTF-16
      Charset ofLocale = Charset.forName(System.getProperty("sun.jnu.encoding", "UTF-8"));
      TestParameters.requireEncodable(builder.environment(), ofLocale);
    }
    return this;
  }

  /** Runs the command and returns its exit code. */
  int run() throws IOException, InterruptedException {
    Process process = builder.start();
    process.getOutputStream().close();
    Thread hook = new Thread(() -> stop(process), "orca-stop");
    Runtime.getRuntime().addShutdownHook(hook);
    try (InputStream output = process.getInputStream()) {
      output.transferTo(System.out); // empty if the terminal was inherited
      return process.waitFor();
    } finally {
      stop(process);
      try {
        Runtime.getRuntime().removeShutdownHook(hook);
      } catch (IllegalStateException _) {
        // Maven is shutting down, and the hook is running.
      }
    }
  }

  /** Stops the run and lets it write its result. */
  private void stop(Process process) {
    boolean hasTerminal =
        !builder.environment().containsKey("CI")
            && builder.redirectInput().equals(ProcessBuilder.Redirect.INHERIT);
    try {
      // Ctrl-C reaches both processes, and SIGTERM would cut iterations and tearDown short.
      if (!process.waitFor(hasTerminal ? STOP_SECONDS : SIGNAL_SECONDS, TimeUnit.SECONDS)) {
        process.toHandle().destroy(); // unlike Process.destroy, leaves the output open
        process.waitFor(STOP_SECONDS, TimeUnit.SECONDS);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } finally {
      process.toHandle().destroyForcibly();
    }
  }
}
