package io.orcastrike.benchmarks.peers;

import static java.util.Map.entry;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * What many users cost who think between requests, and what times are reported for them. The target
 * is nginx, which answers in a fraction of a millisecond.
 *
 * @param minPause the shortest pause, in seconds
 * @param maxPause the longest one
 * @param warmUp a JVM's warm-up after the ramp, in seconds
 */
record ThinkingUsers(
    String name, int minPause, int maxPause, Exchange exchange, int users, int warmUp, int seconds)
    implements Case {
  private static final Duration RAMP = Duration.ofSeconds(15);

  /** Keeps the measurement clear of the end of the load. */
  private static final int SLACK = 3;

  private record Minute(
      Instant begin, Instant end, double cpuSeconds, double jitSeconds, long peakBytes) {}

  static List<Case> all(int users, int warmUp, int seconds) {
    return List.of(
        new ThinkingUsers("users-random", 1, 3, Exchange.PLAIN, users, warmUp, seconds),
        new ThinkingUsers("users-fixed", 2, 2, Exchange.PLAIN, users, warmUp, seconds),
        new ThinkingUsers("users-shop", 5, 15, Exchange.SHOP, users, warmUp, seconds),
        // Half as many, since their handshakes must fit the warm-up on one processor.
        new ThinkingUsers("users-tls", 1, 3, Exchange.TLS, users / 2, warmUp, seconds));
  }

  @Override
  public String title() {
    return String.format(
        Locale.ROOT,
        "Thinking users: %,d with a connection each, pauses of %s s, %s, on one processor",
        users,
        minPause == maxPause ? minPause : minPause + " to " + maxPause,
        exchange.title());
  }

  @Override
  public String work() {
    return name;
  }

  @Override
  public int rounds() {
    return 1;
  }

  @Override
  public Map<String, Double> ask(Peer peer, Site site) throws IOException, InterruptedException {
    Duration cold = RAMP.plusSeconds(warmUp);
    Work work =
        new Work(name, exchange.scheme(), 0, users, cold, cold.plusSeconds(seconds + SLACK));
    try (Nginx nginx = Nginx.start(site, exchange);
        ProcessTree tree = peer.start(work, nginx.port())) {
      Patience patience = new Patience(peer, tree);
      patience.untilFirst(nginx::hasRequests);
      long memory = peakBytes(tree, patience, RAMP.toSeconds());
      Minute first = measureFirstMinute(tree, patience);
      long firstMemory = Math.max(memory, first.peakBytes);
      memory = Math.max(firstMemory, peakBytes(tree, patience, warmUp - firstSeconds()));
      double cpuBefore = tree.cpuSeconds();
      double jitBefore = tree.jitSeconds();
      double collectorBefore = tree.collectorSeconds();
      long switchesBefore = tree.contextSwitches();
      Instant begin = Instant.now();
      memory = Math.max(memory, peakBytes(tree, patience, seconds));
      double cpu = tree.cpuSeconds() - cpuBefore;
      double jit = tree.jitSeconds() - jitBefore;
      double collector = tree.collectorSeconds() - collectorBefore;
      long switches = tree.contextSwitches() - switchesBefore;
      Instant end = Instant.now();
      patience.untilEnded(SLACK);
      long requests = nginx.stop(exchange, begin, end).requests();
      double meanPause = (minPause + maxPause) / 2.0;
      double planned = Duration.between(begin, end).toMillis() / 1e3 * users / meanPause;
      long firstRequests = nginx.stop(exchange, first.begin, first.end).requests();
      Reported reported = peer.reported(work, nginx.port());
      return Map.ofEntries(
          entry("p95", reported.figure("warm", "p95")),
          entry("p99", reported.figure("warm", "p99")),
          entry("errors", reported.figure("warm", "errors")),
          entry("load", requests / planned * 100),
          entry("cpu", cpu / requests * 1e6),
          entry("jit", jit / requests * 1e6),
          entry("collector", collector / requests * 1e6),
          entry("switches", (double) switches / requests),
          entry("memory", memory / 1e6),
          entry("first cpu", first.cpuSeconds / firstRequests * 1e6),
          entry("first jit", first.jitSeconds / firstRequests * 1e6),
          entry("first memory", firstMemory / 1e6));
    }
  }

  private int firstSeconds() {
    return Math.min(60, warmUp);
  }

  /** Measures the first minute of the warm-up, or all of a shorter one. */
  private Minute measureFirstMinute(ProcessTree tree, Patience patience)
      throws IOException, InterruptedException {
    double cpu = tree.cpuSeconds();
    double jit = tree.jitSeconds();
    Instant begin = Instant.now();
    long peak = peakBytes(tree, patience, firstSeconds());
    return new Minute(begin, Instant.now(), tree.cpuSeconds() - cpu, tree.jitSeconds() - jit, peak);
  }

  /** Waits, and returns the most memory that was in use meanwhile. */
  private static long peakBytes(ProcessTree tree, Patience patience, long seconds)
      throws IOException, InterruptedException {
    long peak = 0;
    for (long second = 0; second < seconds; second++) {
      patience.sleep(1);
      peak = Math.max(peak, tree.residentBytes());
    }
    return peak;
  }

  @Override
  public List<Column> columns() {
    String first = "first %s s: ".formatted(firstSeconds());
    return List.of(
        new Column.Of("reported p95 ms", "p95"),
        new Column.Of("p99 ms", "p99"),
        new Column.Of("errors", "errors"),
        new Column.Of("load % of plan", "load"),
        new Column.Of("CPU µs per request", "cpu"),
        new Column.Of("of it compiling", "jit"),
        new Column.Of("collecting", "collector"),
        new Column.Of("context switches", "switches"),
        new Column.Of("memory MB", "memory"),
        new Column.Times("memory × Gatling", "memory", "gatling"),
        new Column.Of(first + "CPU µs", "first cpu"),
        new Column.Of(first + "compiling", "first jit"),
        new Column.Of(first + "memory MB", "first memory"));
  }
}
