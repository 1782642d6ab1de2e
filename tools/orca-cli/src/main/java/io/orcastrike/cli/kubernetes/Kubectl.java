package io.orcastrike.cli.kubernetes;

import static java.util.concurrent.TimeUnit.SECONDS;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.orcastrike.api.internal.ErrorMessage;
import io.orcastrike.cli.process.CliException;
import io.orcastrike.cli.process.TemporaryFile;
import io.orcastrike.result.Verdict;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Calls {@code kubectl}, which knows the cluster and every way to log in to it.
 *
 * <p>Safe for use by many threads.
 */
public final class Kubectl {
  private static final int MAX_SECONDS = 60;
  private static final int RETRIES = 2;

  /** The exit codes after SIGHUP, SIGINT and SIGTERM. */
  private static final Set<Integer> SIGNALLED = Set.of(129, 130, 143);

  private static final ObjectMapper JSON = new ObjectMapper();

  private final List<String> options;

  /** Creates a client for a context and namespace. Empty values mean kubectl's defaults. */
  public Kubectl(String context, String namespace) {
    List<String> all = new ArrayList<>();
    if (!context.isEmpty()) {
      all.add("--context=" + context);
    }
    if (!namespace.isEmpty()) {
      all.add("--namespace=" + namespace);
    }
    this.options = List.copyOf(all);
  }

  /** Prepares a call without starting it. */
  ProcessBuilder process(String... arguments) {
    List<String> command = new ArrayList<>(List.of("kubectl"));
    command.addAll(options);
    command.addAll(List.of(arguments));
    return new ProcessBuilder(command);
  }

  /** Starts a long-running call. */
  Process start(ProcessBuilder call) throws CliException {
    try {
      return call.start();
    } catch (IOException e) {
      throw CliException.of(
          "cannot run kubectl: " + e.getMessage(),
          "the PATH",
          "it is not installed",
          "https://kubernetes.io/docs/tasks/tools");
    }
  }

  /** Runs a call and parses its JSON output. */
  JsonNode ask(String input, String... arguments) throws CliException, InterruptedException {
    try {
      return JSON.readTree(call(input, arguments));
    } catch (IOException e) {
      throw new CliException(Verdict.INTERNAL_ERROR, "kubectl returned invalid JSON: " + e, e);
    }
  }

  /**
   * Runs a call and returns its output. Repeats it if a signal to the process group killed it.
   *
   * @param input its standard input
   * @throws CliException if it fails, with its own reason
   */
  String call(String input, String... arguments) throws CliException, InterruptedException {
    return call(RETRIES, input, arguments);
  }

  private String call(int retries, String input, String... arguments)
      throws CliException, InterruptedException {
    try {
      Path stderr = TemporaryFile.create("orca-kubectl", ".log");
      try {
        Process process = start(process(arguments).redirectError(stderr.toFile()));
        // Avoid --request-timeout: it makes kubectl in a pod ignore the pod's service account.
        CompletableFuture<Process> ended = process.onExit().orTimeout(MAX_SECONDS, SECONDS);
        var _ =
            ended.exceptionally(
                _ -> {
                  process.toHandle().destroyForcibly();
                  return process;
                });
        try (OutputStream in = process.getOutputStream()) {
          in.write(input.getBytes(StandardCharsets.UTF_8));
        } catch (IOException _) {
          // It exited without reading; stderr says why.
        }
        String printed =
            new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.waitFor() != 0) {
          if (retries > 0 && wasSignalled(process)) {
            return call(retries - 1, input, arguments);
          }
          throw refused(
              arguments[0],
              ended.isCompletedExceptionally()
                  ? "timed out after %s s".formatted(MAX_SECONDS)
                  : Files.readString(stderr).strip());
        }
        return printed;
      } finally {
        Files.deleteIfExists(stderr);
      }
    } catch (IOException e) {
      throw new CliException(Verdict.NO_QUORUM, "cannot use kubectl: " + e, e);
    }
  }

  /** Tells whether a process was killed by a signal that this process handles. */
  static boolean wasSignalled(Process ended) {
    return SIGNALLED.contains(ended.exitValue());
  }

  private CliException refused(String verb, String reason) {
    String text =
        ErrorMessage.of(
            "kubectl %s failed: %s".formatted(verb, reason),
            options.isEmpty() ? "the current kubectl cluster" : String.join(" ", options),
            "no such cluster or namespace, insufficient permissions, or an invalid option value",
            "kubectl auth can-i --list " + String.join(" ", options));
    return new CliException(Verdict.NO_QUORUM, text, null);
  }
}
