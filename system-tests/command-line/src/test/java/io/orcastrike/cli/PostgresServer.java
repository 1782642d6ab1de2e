package io.orcastrike.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.fixtures.FreePort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The newest PostgreSQL that Debian has installed, or that in the folder which the property {@code
 * postgres.bin} names. It logs all statements, and trusts every user but {@code guarded}.
 */
final class PostgresServer implements AutoCloseable {
  private final Path folder;
  private final int port = FreePort.find();

  /** Starts a server in an empty folder, which others must be able to reach. */
  PostgresServer(Path folder, String options) throws IOException {
    this.folder = folder;
    Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxrwxrwx"));
    run("initdb", "-D", "data", "-U", "shop", "-A", "trust", "--no-locale", "--no-sync");
    Files.writeString(
        folder.resolve("data/pg_hba.conf"),
        "host all guarded all password\nhost all all all trust\n");
    String all = "-F -h 127.0.0.1 -k '' -p " + port + " -c log_statement=all " + options;
    run("pg_ctl", "start", "-D", "data", "-l", "log", "-o", all);
  }

  String url(String database, String user) {
    return "jdbc:postgresql://127.0.0.1:" + port + "/" + database + "?user=" + user;
  }

  /** Opens a connection as the superuser. */
  Connection connect(String database) throws SQLException {
    return DriverManager.getConnection(url(database, "shop"));
  }

  void execute(String database, String... statements) throws SQLException {
    try (Connection connection = connect(database);
        Statement statement = connection.createStatement()) {
      for (String sql : statements) {
        statement.execute(sql);
      }
    }
  }

  /** Returns how many lines of the log contain a text. */
  long logged(String text) throws IOException {
    return Files.readAllLines(folder.resolve("log")).stream()
        .filter(line -> line.contains(text))
        .count();
  }

  void restart() throws IOException {
    run("pg_ctl", "restart", "-D", "data", "-l", "log", "-m", "immediate");
  }

  /** Sends a signal such as {@code STOP} to all processes of the server. */
  void signal(String name) throws IOException {
    long pid = Long.parseLong(Files.readAllLines(folder.resolve("data/postmaster.pid")).getFirst());
    kill(name, Stream.of(pid)); // first, so that it starts no further process
    kill(name, ProcessHandle.of(pid).orElseThrow().children().map(ProcessHandle::pid));
  }

  private static void kill(String signal, Stream<Long> pids) throws IOException {
    String command = "kill -" + signal + pids.map(pid -> " " + pid).collect(joining());
    new ProcessBuilder("sh", "-c", command).start().onExit().join();
  }

  /** Stops the server in one of pg_ctl's modes, until {@link #restart}. */
  void stop(String mode) throws IOException {
    run("pg_ctl", "stop", "-D", "data", "-m", mode);
  }

  @Override
  public void close() throws IOException {
    stop("immediate");
  }

  private void run(String program, String... arguments) throws IOException {
    List<String> command = new ArrayList<>();
    if (System.getProperty("user.name").equals("root")) { // as whom PostgreSQL refuses to run
      command.addAll(List.of("setpriv", "--reuid=nobody"));
    }
    command.add(programs().resolve(program).toString());
    command.addAll(List.of(arguments));
    Process process =
        new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.onExit().join().exitValue()).as(output).isZero();
  }

  private static Path programs() throws IOException {
    String named = System.getProperty("postgres.bin");
    if (named != null) {
      return Path.of(named);
    }
    try (Stream<Path> versions = Files.list(Path.of("/usr/lib/postgresql"))) {
      return versions.max(Comparator.naturalOrder()).orElseThrow().resolve("bin");
    }
  }
}
