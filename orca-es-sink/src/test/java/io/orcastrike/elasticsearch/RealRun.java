package io.orcastrike.elasticsearch;

import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.Metric.errorRate;
import static io.orcastrike.api.Rate.perSecond;

import com.fasterxml.jackson.databind.JsonNode;
import io.orcastrike.api.Iteration;
import io.orcastrike.api.Plan;
import io.orcastrike.core.Orca;
import io.orcastrike.core.Run;
import io.orcastrike.result.Delivery;
import io.orcastrike.result.RecordedInterval;
import io.orcastrike.result.RunReport;
import io.orcastrike.spi.Probe;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.HdrHistogram.Recorder;

/**
 * A run with three drones whose results went to Elasticsearch; shared by all tests of this JVM.
 *
 * <p>Immutable.
 *
 * @param histograms whether the server supports the histogram field type
 * @param recorded what the leader recorded
 */
public record RealRun(
    RestApi api,
    String namespace,
    boolean histograms,
    RunReport report,
    List<Delivery> deliveries,
    List<RecordedInterval> recorded) {
  private static final Duration LOAD = Duration.ofSeconds(11);
  private static final AtomicInteger PAYMENTS = new AtomicInteger();

  /** Returns the one that the tests of this JVM share; the first who asks waits for it. */
  public static RealRun shared() {
    return Shared.RUN;
  }

  private static final class Shared {
    static final RealRun RUN = run();
  }

  private static RealRun run() {
    try {
      Path folder = Files.createTempDirectory("orca-real-run");
      try {
        return run(folder);
      } finally {
        remove(folder);
      }
    } catch (Exception e) {
      throw new AssertionError("the run came to nothing", e);
    }
  }

  private static RealRun run(Path folder) throws Exception {
    RestApi api = RestApi.any();
    boolean histograms = ElasticsearchSetup.of(api.server()).install().histograms();
    String namespace = Deliveries.namespace();
    Duration patient = Duration.ofHours(1);
    Run run =
        Orca.test(() -> _ -> plan())
            .drones(3)
            .maxLag(patient)
            .tag("team.name", "checkout")
            .results(_ -> folder)
            .probe(new SteadyProbe())
            .sink(sink(api, namespace, folder))
            .start();
    RunReport report = run.await();
    return new RealRun(
        api, namespace, histograms, report, run.deliveries().sinks(), Deliveries.recorded(folder));
  }

  private static ElasticsearchSink sink(RestApi api, String namespace, Path folder) {
    return ElasticsearchSink.to(api.server()).namespace(namespace).folder(_ -> folder).build();
  }

  /** Reports one value for the whole run. */
  private static final class SteadyProbe implements Probe {
    @Override
    public String name() {
      return "steady";
    }

    @Override
    public AutoCloseable start(Recorder recorder) {
      Instant from = Instant.now();
      return () -> recorder.set(Deliveries.pending("shop:8080"), from, Instant.now(), 0);
    }
  }

  private static Plan plan() {
    return Plan.named("shop")
        .load("shoppers", arrivalRate(perSecond(60)).hold(LOAD).warmUp(Duration.ofSeconds(2)))
        .scenario("browse", 3, it -> it.step("page", () -> Thread.sleep(time(it))))
        .scenario("check.out", 1, RealRun::checkout)
        .threshold(errorRate().below(0.001))
        .build();
  }

  private static void checkout(Iteration it) throws Exception {
    it.step("cart", () -> Thread.sleep(time(it)));
    it.recordPhase("cart", "lookup", Duration.ofMillis(1));
    it.step("order", () -> pay(it));
  }

  private static void pay(Iteration it) throws Exception {
    it.step(
        "pay",
        () -> {
          // Evenly spaced, or the default threshold could fail briefly: an event that no replay
          // has.
          if (PAYMENTS.incrementAndGet() % 5 == 0) {
            throw new IllegalStateException("no money");
          }
        });
  }

  private static int time(Iteration it) {
    return 1 + it.random().nextInt(8);
  }

  private static void remove(Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.sorted((a, b) -> b.compareTo(a)).toList()) {
        Files.deleteIfExists(file);
      }
    }
  }

  /** Returns the name of a data stream of metrics. */
  public String stream(String dataset) {
    return "metrics-orca.%s-%s".formatted(dataset, namespace);
  }

  List<JsonNode> documents(String dataset) {
    return api.documents(stream(dataset));
  }

  List<JsonNode> events() {
    return api.documents("logs-orca.event-" + namespace);
  }
}
