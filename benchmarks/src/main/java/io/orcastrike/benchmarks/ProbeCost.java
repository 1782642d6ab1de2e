package io.orcastrike.benchmarks;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.orcastrike.api.Cost;
import io.orcastrike.probes.JvmProbe;
import io.orcastrike.probes.PrometheusProbe;
import io.orcastrike.result.TargetMetric;
import io.orcastrike.spi.Analysis;
import io.orcastrike.spi.Probe;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;

/**
 * What the probes cost the target: its processor time per request, with each probe switched on and
 * off in turn within one process. The target gets 500 requests a second. Each sorts numbers and
 * then waits 3 ms, 40 frames deep, as for a database.
 */
public final class ProbeCost {
  private static final int CLIENTS = 10;
  private static final long PERIOD_NANOS = 20_000_000;
  private static final Duration SETTLE = Duration.ofSeconds(4);

  private final LongAdder requests = new LongAdder();
  private final Process target;
  private final Duration measured;

  private ProbeCost(Process target, Duration measured) {
    this.target = target;
    this.measured = measured;
  }

  /** Runs it; the arguments are the number of rounds, and the seconds of each measurement. */
  public static void main(String... arguments) throws Exception {
    int seconds = arguments.length < 2 ? 8 : Integer.parseInt(arguments[1]);
    Process target = FreshJvm.start(Target.class);
    try {
      System.setProperty("http.maxConnections", Integer.toString(CLIENTS));
      new ProbeCost(target, Duration.ofSeconds(seconds)).run(Programs.rounds(arguments));
    } finally {
      target.destroy();
    }
  }

  private void run(int rounds) throws Exception {
    String url = "http://127.0.0.1:" + target.inputReader(UTF_8).readLine();
    for (int i = 0; i < CLIENTS; i++) {
      long offset = i * PERIOD_NANOS / CLIENTS;
      Thread.ofPlatform().daemon().start(() -> send(URI.create(url + "/work"), offset));
    }
    Probe jvm = JvmProbe.of(target.pid());
    Probe metrics = PrometheusProbe.of(url + "/metrics");
    measure(List.of(jvm, metrics)); // warm-up
    measure(List.of());
    System.out.println("microseconds of the target's processor time per request");
    System.out.printf("%8s %17s %17s%n", "off", "--jvm", "--metrics");
    for (int round = 0; round < rounds; round++) {
      double withJvm = measure(List.of(jvm));
      double off = measure(List.of());
      double withMetrics = measure(List.of(metrics));
      System.out.printf(
          Locale.ROOT,
          "%8.0f %8.0f (%+5.1f%%) %8.0f (%+5.1f%%)%n",
          off,
          withJvm,
          100 * (withJvm / off - 1),
          withMetrics,
          100 * (withMetrics / off - 1));
    }
  }

  private double measure(List<Probe> probes) throws Exception {
    List<AutoCloseable> started = new ArrayList<>();
    for (Probe probe : probes) {
      started.add(probe.start(new Warnings()));
    }
    Thread.sleep(SETTLE);
    Duration before = target.info().totalCpuDuration().orElseThrow();
    requests.reset();
    Thread.sleep(measured);
    Duration used = target.info().totalCpuDuration().orElseThrow().minus(before);
    double micros = used.toNanos() / 1e3 / requests.sum();
    for (AutoCloseable probe : started) {
      probe.close();
    }
    return micros;
  }

  private void send(URI uri, long offsetNanos) {
    try {
      for (long due = System.nanoTime() + offsetNanos; ; ) {
        Programs.parkUntil(due);
        HttpURLConnection connection = (HttpURLConnection) uri.toURL().openConnection();
        connection.setReadTimeout(30_000);
        connection.getInputStream().close();
        requests.increment();
        due = Math.max(due + PERIOD_NANOS, System.nanoTime());
      }
    } catch (IOException e) {
      System.err.println("a client stopped: " + e);
    }
  }

  private static final class Warnings implements Probe.Recorder {
    @Override
    public Set<String> required() {
      return Set.of();
    }

    @Override
    public void set(TargetMetric metric, Instant from, Instant to, double value) {}

    @Override
    public void add(TargetMetric metric, Instant from, Instant to, double value) {}

    @Override
    public void count(String source, String name, Instant from, Instant to, double amount) {}

    @Override
    public void sample(Cost cost, Instant time, String method, String label, double weight) {}

    @Override
    public <A extends Analysis> A analysis(Class<A> type) {
      return ServiceLoader.load(Analysis.class).stream()
          .filter(provider -> provider.type() == type)
          .map(provider -> type.cast(provider.get()))
          .findFirst()
          .orElseThrow();
    }

    @Override
    public double second(Instant time) {
      return 0;
    }

    @Override
    public int measuredFrom() {
      return 0;
    }

    @Override
    public String mask(String name) {
      return name;
    }

    @Override
    public void warn(String text) {
      System.err.println(text);
    }
  }

  /** The server. It prints its port, and ends with its standard input. */
  public static final class Target {
    private Target() {}

    /** Serves. */
    public static void main(String... arguments) throws IOException {
      PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
      List.of(
              new JvmGcMetrics(),
              new JvmMemoryMetrics(),
              new JvmThreadMetrics(),
              new ProcessorMetrics())
          .forEach(metrics -> metrics.bindTo(registry));
      System.setProperty("sun.net.httpserver.nodelay", "true");
      HttpServer server =
          HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
      server.setExecutor(Executors.newFixedThreadPool(50));
      server.createContext("/metrics", exchange -> respond(exchange, registry.scrape()));
      server.createContext("/work", exchange -> respond(exchange, work(40)));
      server.start();
      System.out.println(server.getAddress().getPort());
      System.in.readAllBytes();
      System.exit(0);
    }

    private static String work(int depth) {
      if (depth > 0) {
        return work(depth - 1);
      }
      int least = new SplittableRandom().ints(15_000).sorted().findFirst().orElseThrow();
      LockSupport.parkNanos(3_000_000);
      return Integer.toString(least);
    }

    private static void respond(HttpExchange exchange, String text) throws IOException {
      try (exchange) {
        byte[] body = text.getBytes(UTF_8);
        exchange.getResponseHeaders().set("Content-Type", "text/plain; version=0.0.4");
        exchange.sendResponseHeaders(200, body.length);
        exchange.getResponseBody().write(body);
      }
    }
  }
}
