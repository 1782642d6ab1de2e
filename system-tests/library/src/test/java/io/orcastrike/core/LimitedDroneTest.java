package io.orcastrike.core;

import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.Rate.perSecond;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.DroneContext;
import io.orcastrike.api.LoadTest;
import io.orcastrike.api.NotPermittedException;
import io.orcastrike.api.Parameters;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Target;
import io.orcastrike.core.config.DroneLimits;
import io.orcastrike.core.config.Swarm;
import io.orcastrike.core.internal.time.FreezeProofClock;
import io.orcastrike.core.loader.ClassPathLoader;
import io.orcastrike.core.transport.InProcessTransport;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import io.orcastrike.spi.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A drone with limits in a swarm within this process. */
@Timeout(60)
class LimitedDroneTest {
  private static final DroneLimits LIMITS =
      DroneLimits.NONE.targets(List.of("*.test.example")).maxRate(60);
  private static final Function<String, Optional<String>> SECRETS =
      _ -> Optional.of("hidden.example");

  private final Clock clock = new FreezeProofClock();
  private final InProcessTransport transport = new InProcessTransport();
  private final Swarm swarm =
      Swarm.on(transport).namespace("tests").timeScale(0.1).quorumWithin(Duration.ofSeconds(30));
  private final AtomicInteger prepared = new AtomicInteger();
  private final AtomicInteger setUps = new AtomicInteger();
  private volatile Function<Parameters, List<String>> targets =
      _ -> List.of("https://shop.test.example");
  private final ClassPathLoader loader = new ClassPathLoader(Tiny::new);
  private final SwarmDrone drone;

  private final class Tiny implements LoadTest {
    @Override
    public Plan plan(Parameters parameters) {
      Plan.Builder plan = Plan.named("tiny");
      targets.apply(parameters).forEach(plan::target);
      return plan.load("load", arrivalRate(perSecond(30)).hold(Duration.ofSeconds(1)))
          .scenario("scenario", _ -> {})
          .build();
    }

    @Override
    public Map<String, String> setUp(Parameters parameters) {
      setUps.incrementAndGet();
      return Map.of();
    }

    @Override
    public void prepare(DroneContext context) {
      prepared.incrementAndGet();
      context.requirePermitted(Target.of("https://www.test.example"));
      try {
        context.requirePermitted(Target.of("https://www.example"));
      } catch (NotPermittedException e) {
        context.result("refused", String.valueOf(e.getMessage()));
      }
    }
  }

  LimitedDroneTest() throws Exception {
    drone =
        Orca.drone(loader, swarm).clock(clock).name("d1").secrets(SECRETS).limits(LIMITS).start();
  }

  @AfterEach
  void endDrone() throws InterruptedException {
    drone.close();
    drone.await();
    transport.close();
  }

  private Run lead(double scale) throws Exception {
    return builder(scale).start();
  }

  private Orca.Builder builder(double scale) {
    return Orca.test(loader, loader.name())
        .on(swarm)
        .clock(clock)
        .scale(scale)
        .maxLag(Duration.ofHours(1));
  }

  @Test
  void joinsWithinLimitsAndRejectsForbiddenTargetsAtRuntime() throws Exception {
    RunReport report = lead(2).await();
    assertThat(report.verdict()).as("%s", report.reasons()).isEqualTo(Verdict.PASSED);
    assertThat(report.drones().getFirst().results())
        .containsEntry(
            "refused",
            "target www.example:443 is not allowed; this drone's --target allows only"
                + " *.test.example");
  }

  @Test
  void refusesBeforeSetUpAndReportsReason() throws Exception {
    targets = _ -> List.of("https://shop.example");
    RunReport report = builder(2).on(swarm.size(1)).start().await();
    assertThat(report.verdict()).isEqualTo(Verdict.NO_QUORUM);
    assertThat(report.reasons())
        .containsExactly(
            "0 of 1 drones joined; d1 refused: the drone allows only *.test.example, but the plan"
                + " targets shop.example:443; add the target to the drone to allow it");
    assertThat(setUps).hasValue(0);
    assertThat(prepared).hasValue(0);
  }

  @Test
  void refusesPlanWithoutTargetsBeforeSetUp() throws Exception {
    targets = _ -> List.of();
    RunReport report = builder(2).on(swarm.size(1)).start().await();
    assertThat(report.reasons()).singleElement().asString().contains("declares no targets");
    assertThat(setUps).hasValue(0);
  }

  @Test
  void checksSecretTargetOnlyInLoadedPlan() throws Exception {
    targets = parameters -> List.of("https://" + parameters.secret("host").reveal());
    RunReport report = builder(2).secrets(SECRETS).on(swarm.size(1)).start().await();
    assertThat(report.reasons()).singleElement().asString().contains("the plan targets ***:443");
    assertThat(setUps).hasValue(1);
    assertThat(prepared).hasValue(0);
  }
}
