package io.orcastrike.benchmarks.diagnosis.faults;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.springframework.util.FileSystemUtils;

/**
 * The installed PostgreSQL, on a free port of the loopback interface and with its data in a
 * temporary folder. It stops when it is closed or the JVM ends. Safe for use by many threads.
 */
public final class Postgres implements AutoCloseable {
  private static final boolean ROOT = "root".equals(System.getProperty("user.name"));

  private final Path folder = Files.createTempDirectory("orca-postgres");
  private final String port;
  private int databases;

  private Postgres() throws IOException {
    try (var free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port = Integer.toString(free.getLocalPort());
    }
  }

  /** Starts a server, and waits until it accepts connections. */
  public static Postgres start() throws IOException {
    Postgres server = new Postgres();
    Runtime.getRuntime().addShutdownHook(new Thread(server::close));
    if (ROOT) {
      var users = server.folder.getFileSystem().getUserPrincipalLookupService();
      Files.setOwner(server.folder, users.lookupPrincipalByName("nobody"));
    }
    server.run("initdb", "-D", "data", "-U", "orca", "-A", "trust", "--no-locale", "--no-sync");
    String options = "-F -N 300 -h 127.0.0.1 -k '' -p " + server.port;
    options += " -c shared_preload_libraries=pg_stat_statements";
    server.run("pg_ctl", "start", "-D", "data", "-l", "log", "-o", options);
    server.execute("template1", "create extension pg_stat_statements");
    server.execute("template1", "create user monitor in role pg_monitor");
    return server;
  }

  /** Creates an empty database, and returns its JDBC URL. */
  public synchronized String createDatabase() throws IOException {
    String name = "box_office_" + ++databases;
    execute("postgres", "create database " + name);
    return "jdbc:postgresql://127.0.0.1:" + port + "/" + name + "?user=orca";
  }

  /** Returns a database's URL for the user {@code monitor}, who has only {@code pg_monitor}. */
  public static String asMonitor(String url) {
    return url.replace("?user=orca", "?user=monitor");
  }

  private void execute(String database, String sql) throws IOException {
    run("psql", "-X", "-h", "127.0.0.1", "-p", port, "-U", "orca", "-d", database, "-c", sql);
  }

  private void run(String program, String... arguments) throws IOException {
    // PostgreSQL refuses to run as root.
    var command = new ArrayList<>(ROOT ? List.of("setpriv", "--reuid=nobody") : List.<String>of());
    command.add(find(program));
    command.addAll(List.of(arguments));
    Process process =
        new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    if (process.onExit().join().exitValue() != 0) {
      throw new IOException(program + " failed: " + output);
    }
  }

  /** Debian keeps the server's programs out of the PATH. */
  private static String find(String program) {
    File[] versions = new File("/usr/lib/postgresql").listFiles();
    return Arrays.stream(Objects.requireNonNullElse(versions, new File[0]))
        .filter(version -> new File(version, "bin/initdb").exists())
        .map(version -> version + "/bin/" + program)
        .max(Comparator.naturalOrder())
        .orElse(program);
  }

  @Override
  public synchronized void close() {
    try {
      if (Files.exists(folder.resolve("data/postmaster.pid"))) {
        run("pg_ctl", "stop", "-D", "data", "-m", "immediate");
      }
      FileSystemUtils.deleteRecursively(folder);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
