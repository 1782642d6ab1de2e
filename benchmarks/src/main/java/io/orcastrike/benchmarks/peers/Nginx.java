package io.orcastrike.benchmarks.peers;

import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * An nginx on the second processor; see {@code benchmarks/peers/nginx}.
 *
 * <p>Used by one thread.
 */
record Nginx(ProcessTree tree, Path folder, int port) implements Closeable {
  private static final Duration LOOK = Duration.ofMillis(20);
  private static final Duration START = Duration.ofMinutes(2); // it may have to be installed
  private static final Duration FLUSH = Duration.ofMillis(500); // well above the script's 100 ms

  /** Starts one that serves an exchange. */
  static Nginx start(Site site, Exchange exchange) throws IOException, InterruptedException {
    int port = freePorts(1)[0];
    if (exchange == Exchange.SHOP) {
      ShopFiles.write(site.out());
      return start(site, "crowd.conf", port, List.of(Integer.toString(port)));
    }
    Files.writeString(site.below("nginx").out().resolve("body"), exchange.body());
    String listen =
        port
            + (exchange.scheme().equals("https") ? " ssl" : "")
            + (exchange.http2() ? " http2" : "");
    return start(site, "body.conf", port, List.of(listen));
  }

  /** Starts one with the arguments of its script, and waits until it listens. */
  static Nginx start(Site site, String locations, int port, List<String> listen)
      throws IOException, InterruptedException {
    Site own = site.below("nginx");
    Path folder = own.out();
    Files.deleteIfExists(folder.resolve("pid"));
    String script = site.peers().resolve("nginx").toString();
    List<String> command = new ArrayList<>(List.of("taskset", "-c", "1", script, locations));
    command.addAll(listen);
    Path log = folder.resolve("start.log");
    ProcessTree tree = own.free(command, Map.of(), log);
    long end = System.nanoTime() + START.toNanos();
    while (!Files.exists(folder.resolve("pid"))) {
      if (tree.await(LOOK) || System.nanoTime() > end) {
        tree.close();
        throw new IOException("nginx did not start; see " + log);
      }
    }
    return new Nginx(tree, folder, port);
  }

  boolean hasRequests() throws IOException {
    return Files.size(log()) > 0;
  }

  /** Stops it, and returns what it served in a period that has ended. */
  Served stop(Exchange exchange, Instant begin, Instant end)
      throws IOException, InterruptedException {
    Thread.sleep(FLUSH);
    tree.close();
    try (BufferedReader log = Files.newBufferedReader(log())) {
      return Served.of(log, exchange, begin, end);
    }
  }

  /** Stops it and deletes its log, which has millions of lines. */
  @Override
  public void close() throws IOException {
    tree.close();
    Files.deleteIfExists(log());
  }

  private Path log() {
    return folder.resolve("access.log");
  }

  static int[] freePorts(int count) throws IOException {
    try (Started sockets = new Started()) {
      int[] ports = new int[count];
      for (int i = 0; i < count; i++) {
        ports[i] = sockets.add(new ServerSocket(0)).getLocalPort();
      }
      return ports;
    }
  }
}
