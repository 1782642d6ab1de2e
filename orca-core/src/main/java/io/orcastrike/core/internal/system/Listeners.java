package io.orcastrike.core.internal.system;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.concurrent.TimeUnit.SECONDS;
import static java.util.stream.Collectors.toSet;

import io.orcastrike.api.internal.Waits;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;

/** Finds the processes that listen on a TCP port of this machine. */
public final class Listeners {
  private static final Path PROC = Path.of("/proc");

  /** The state of a listening socket in {@code /proc/net/tcp}; see proc_net(5). */
  private static final String LISTEN = "0A";

  private static final int MAX_SECONDS = 5;

  private Listeners() {}

  /** Returns their ids. The system may hide the processes of other users. */
  public static Set<Long> on(int port) throws IOException {
    if (Files.exists(PROC.resolve("net/tcp"))) {
      Set<String> sockets = sockets(port);
      return ProcessHandle.allProcesses()
          .map(ProcessHandle::pid)
          .filter(pid -> !sockets.isEmpty() && hasAny(pid, sockets))
          .collect(toSet());
    }
    return Platform.IS_WINDOWS
        ? ask(List.of("netstat", "-ano"), lines -> inNetstat(lines, port))
        : ask(
            List.of("lsof", "-nP", "-t", "-iTCP:" + port, "-sTCP:LISTEN"),
            lines -> lines.map(Long::valueOf).collect(toSet()));
  }

  /** Returns the listening sockets, as the links in {@code /proc/PID/fd} name them. */
  private static Set<String> sockets(int port) throws IOException {
    String end = String.format(Locale.ROOT, ":%04X", port);
    Set<String> sockets = new HashSet<>();
    for (Path table : List.of(PROC.resolve("net/tcp"), PROC.resolve("net/tcp6"))) {
      if (Files.exists(table)) {
        try (Stream<String> lines = Files.lines(table)) {
          rows(lines)
              .filter(row -> row[1].endsWith(end) && row[3].equals(LISTEN))
              .forEach(row -> sockets.add("socket:[" + row[9] + "]"));
        }
      }
    }
    return sockets;
  }

  private static boolean hasAny(long pid, Set<String> sockets) {
    try (Stream<Path> files = Files.list(PROC.resolve(pid + "/fd"))) {
      return files.map(Listeners::linked).anyMatch(sockets::contains);
    } catch (IOException | UncheckedIOException _) {
      return false;
    }
  }

  private static String linked(Path file) {
    try {
      return Files.readSymbolicLink(file).toString();
    } catch (IOException _) {
      return "";
    }
  }

  /** Windows translates the word LISTENING, but only such a socket has the remote port 0. */
  static Set<Long> inNetstat(Stream<String> lines, int port) {
    return rows(lines)
        .filter(row -> row.length >= 5 && row[0].equals("TCP"))
        .filter(row -> row[1].endsWith(":" + port) && row[2].endsWith(":0"))
        .map(row -> Long.valueOf(row[row.length - 1]))
        .collect(toSet());
  }

  private static Stream<String[]> rows(Stream<String> lines) {
    return lines.map(line -> line.strip().split("\\s+", -1));
  }

  private static Set<Long> ask(List<String> command, Function<Stream<String>, Set<Long>> reader)
      throws IOException {
    Process process =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD).start();
    var _ =
        Waits.completeAfter(SECONDS.toNanos(MAX_SECONDS), new CompletableFuture<>(), process)
            .thenAccept(Process::destroyForcibly);
    try (BufferedReader output = process.inputReader(ISO_8859_1)) {
      return reader.apply(output.lines());
    }
  }
}
