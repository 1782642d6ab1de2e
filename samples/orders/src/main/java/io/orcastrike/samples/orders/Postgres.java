package io.orcastrike.samples.orders;

import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A real PostgreSQL on the loopback interface, with its data in a temporary folder.
 *
 * <p>Safe for use by many threads.
 */
final class Postgres implements AutoCloseable {
  private final Path folder = Files.createTempDirectory("orca-postgres");
  private EmbeddedPostgres server;

  Postgres() throws IOException {
    try {
      server = start(0);
    } catch (IOException | RuntimeException e) {
      deleteFolder();
      throw e;
    }
  }

  /** The library turns fsync off, which matters only if the operating system crashes. */
  private EmbeddedPostgres start(int port) throws IOException {
    return EmbeddedPostgres.builder()
        .setPort(port)
        .setDataDirectory(folder)
        .setCleanDataDirectory(false)
        .setPGStartupWait(Duration.ofMinutes(1))
        .setServerConfig("unix_socket_directories", "")
        .setServerConfig("synchronous_commit", "on")
        // Asynchronous commits stay in memory until they fill a page of the log, or for this long.
        .setServerConfig("wal_writer_delay", "10s")
        .start();
  }

  /** Returns the JDBC URL, which a crash does not change. */
  synchronized String url() {
    return server.getJdbcUrl("postgres", "postgres");
  }

  /** Kills all of the server's processes with SIGKILL, restarts it and waits for its recovery. */
  synchronized void crash() throws IOException {
    Path pidFile = folder.resolve("postmaster.pid");
    ProcessHandle postmaster =
        ProcessHandle.of(Long.parseLong(Files.readAllLines(pidFile).getFirst())).orElseThrow();
    // The postmaster goes first, or it would replace its children.
    List<ProcessHandle> all = Stream.concat(Stream.of(postmaster), postmaster.children()).toList();
    all.forEach(ProcessHandle::destroyForcibly);
    // In a container without an init process, they remain as zombies and never seem to exit.
    CompletableFuture.allOf(
            all.stream().map(ProcessHandle::onExit).toArray(CompletableFuture[]::new))
        .completeOnTimeout(null, 3, TimeUnit.SECONDS)
        .join();
    Files.delete(pidFile);
    server.close(); // releases the folder, and logs that there was no server to stop
    server = start(server.getPort());
  }

  @Override
  public synchronized void close() throws IOException {
    server.close();
    deleteFolder();
  }

  private void deleteFolder() throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }
}
