package io.orcastrike.cli;

import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.Rate.perSecond;
import static io.orcastrike.testkit.OrcaAssertions.assertThat;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.DroneContext;
import io.orcastrike.api.Iteration;
import io.orcastrike.api.LoadTest;
import io.orcastrike.api.Parameters;
import io.orcastrike.api.Plan;
import io.orcastrike.core.Orca;
import io.orcastrike.core.Run;
import io.orcastrike.core.SwarmDrone;
import io.orcastrike.core.config.Swarm;
import io.orcastrike.core.internal.time.FreezeProofClock;
import io.orcastrike.core.loader.ClassPathLoader;
import io.orcastrike.fixtures.Await;
import io.orcastrike.http.Http;
import io.orcastrike.http.RunningServer;
import io.orcastrike.redis.RedisServer;
import io.orcastrike.redis.RedisTransport;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Stats;
import io.orcastrike.spi.Clock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Twenty drones in this JVM, each with its own connection to Redis; nginx must be installed. */
@Tag("machine")
@Timeout(180)
class TwentyDronesTest {
  private static final int DRONES = 20;
  private static final int NAMES = 100;
  private static final int RATE = 200;
  private static final int SECONDS = 12;
  private static final int REQUESTS_PER_ITERATION = 5;

  private final RedisServer redis = RedisServer.start();
  private final List<RedisTransport> transports = new ArrayList<>();
  private final Clock clock = new FreezeProofClock();
  private final List<SwarmDrone> drones = new ArrayList<>();
  private final AtomicInteger iterations = new AtomicInteger();
  private final ClassPathLoader loader = new ClassPathLoader(Pages::new);

  /** Visits pages at random, so that the names have different counts. */
  private final class Pages implements LoadTest {
    private Http http;

    @Override
    public Plan plan(Parameters parameters) {
      return Plan.named("pages")
          .load("visitors", arrivalRate(perSecond(RATE)).hold(Duration.ofSeconds(SECONDS)))
          .scenario("visit", this::visit)
          .build();
    }

    @Override
    public void prepare(DroneContext drone) {
      http = Http.to(drone.parameters().text("server")).sharedConnections(10).open(drone);
    }

    private void visit(Iteration iteration) throws Exception {
      iterations.incrementAndGet();
      SplittableRandom random = new SplittableRandom(iteration.number());
      for (int i = 0; i < REQUESTS_PER_ITERATION; i++) {
        String name = "page-" + random.nextInt(NAMES);
        http.user(iteration).step(name).get("/{name}", name);
      }
    }
  }

  @AfterEach
  void stop() throws InterruptedException {
    try (redis) {
      drones.forEach(SwarmDrone::close);
      for (SwarmDrone drone : drones) {
        drone.await();
      }
      transports.forEach(RedisTransport::close);
    }
  }

  @ParameterizedTest(name = "Redis is restarted: {0}")
  @ValueSource(booleans = {false, true})
  void countsEachNameAsNginxDoes(boolean restartsRedis, @TempDir Path folder) throws Exception {
    for (int i = 0; i < DRONES; i++) {
      drones.add(Orca.drone(loader, connect()).clock(clock).start());
    }
    RunReport report;
    try (RunningServer nginx =
        RunningServer.nginx(folder, "log_format l $uri;", "access_log pages.log l; return 200;")) {
      Run run =
          Orca.test(loader, loader.name())
              .on(connect())
              .drones(DRONES)
              .parameters(Map.of("server", nginx.url()))
              .maxLag(Duration.ofHours(1))
              .clock(clock)
              .start();
      if (restartsRedis) {
        Await.until(() -> iterations.get() >= 3 * RATE);
        redis.kill();
        Await.until(() -> iterations.get() >= 7 * RATE);
        redis.restart();
      }
      report = run.await();
    }
    List<String> log = Files.readAllLines(folder.resolve("pages.log"));

    assertThat(report).isComplete().isBalanced().hasNoErrors();
    assertThat(report.drones()).hasSize(DRONES).allMatch(drone -> drone.requests() > 0);
    assertThat(report).succeededIterations().isEqualTo(RATE * SECONDS);
    assertThat(log).hasSize(RATE * SECONDS * REQUESTS_PER_ITERATION);
    assertThat(report.measured().requests().stream().collect(toMap(Stats::name, Stats::succeeded)))
        .hasSize(NAMES)
        .isEqualTo(log.stream().collect(groupingBy(uri -> uri.substring(1), counting())));
  }

  private Swarm connect() throws IOException {
    transports.add(RedisTransport.connect(redis.address()));
    return Swarm.on(transports.getLast());
  }
}
