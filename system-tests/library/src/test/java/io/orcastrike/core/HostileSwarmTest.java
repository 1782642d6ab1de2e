package io.orcastrike.core;

import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.Rate.perSecond;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Plan;
import io.orcastrike.core.config.LossPolicy;
import io.orcastrike.core.config.Swarm;
import io.orcastrike.core.internal.time.FreezeProofClock;
import io.orcastrike.core.loader.ClassPathLoader;
import io.orcastrike.core.transport.InProcessTransport;
import io.orcastrike.core.transport.SigningKeys;
import io.orcastrike.core.transport.SigningTransport;
import io.orcastrike.core.transport.VerifyingTransport;
import io.orcastrike.result.DroneResult;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import io.orcastrike.spi.Clock;
import io.orcastrike.spi.Transport;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.KeyPair;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A leader that signs, an honest drone, and one whose messages are changed on their way. */
@Timeout(60)
@Tag("machine")
class HostileSwarmTest {
  private static final LossPolicy CARRY_ON = LossPolicy.carryOn(0.5);

  private final KeyPair key = SigningKeys.generate();
  private final InProcessTransport bus = new InProcessTransport();
  private final Set<String> channels = ConcurrentHashMap.newKeySet();
  private final Clock clock = new FreezeProofClock();
  private final List<SwarmDrone> drones = new ArrayList<>();
  private final ClassPathLoader loader =
      new ClassPathLoader(
          () ->
              _ ->
                  Plan.named("tiny")
                      .load("load", arrivalRate(perSecond(10)).hold(Duration.ofSeconds(2)))
                      .scenario("scenario", it -> it.step("step", () -> {}))
                      .build());

  /** Changes what is published, and notes where. */
  private record Changing(Transport bus, Set<String> channels, UnaryOperator<String> change)
      implements Transport {
    @Override
    public void publish(String channel, byte[] message) throws IOException {
      channels.add(channel);
      String text = new String(message, StandardCharsets.ISO_8859_1);
      bus.publish(channel, change.apply(text).getBytes(StandardCharsets.ISO_8859_1));
    }

    @Override
    public Subscription subscribe(String... names) throws IOException {
      return bus.subscribe(names);
    }

    @Override
    public void close() {}
  }

  private Transport changing(UnaryOperator<String> change) {
    return new Changing(bus, channels, change);
  }

  private static Swarm on(Transport transport) {
    return Swarm.on(transport).timeScale(0.1);
  }

  private void drone(String name, UnaryOperator<String> change) throws IOException {
    Transport heard = new VerifyingTransport(changing(change), List.of(key.getPublic()));
    drones.add(Orca.drone(loader, on(heard)).name(name).clock(clock).start());
  }

  private RunReport lead(int quorum) throws Exception {
    Transport signing = new SigningTransport(changing(text -> text), key.getPrivate());
    return Orca.test(loader, loader.name())
        .on(on(signing))
        .drones(quorum)
        .onLoss(CARRY_ON)
        .maxLag(Duration.ofHours(1))
        .clock(clock)
        .start()
        .await();
  }

  @AfterEach
  void endDrones() throws InterruptedException {
    drones.forEach(SwarmDrone::close);
    for (SwarmDrone drone : drones) {
      drone.await();
    }
    bus.close();
  }

  @ParameterizedTest(name = "{0} becomes {1}")
  @CsvSource(
      delimiter = '|',
      value = {
        "\"to\":[0-9]+              | \"to\":8640000               | snapshot end",
        "\"to\":[0-9]+              | \"to\":-1                    | snapshot seconds",
        "\"workload\":\"load\"      | \"workload\":\"another\"     | unknown workload",
        "\"scenario\":\"scenario\"  | \"scenario\":\"another\"     | unknown scenario",
        "\"started\":[0-9]+         | \"started\":-7               | iterations must be between 0",
        "\"planned\":[0-9]+         | \"planned\":1000000000000000 | iterations must be between 0",
        "\"elapsedNanos\":-?[0-9]+  | \"elapsedNanos\":99999999999 | elapsedNanos must be",
        "\"loadMicros\":[0-9]+      | \"loadMicros\":99999999999   | loadMicros must be",
        "\"oldestHeld\":[0-9]+,\"s  | \"oldestHeld\":99999999,\"s  | oldest buffered batch",
        "\"type\":\"heartbeat\"     | \"type\":\"beat\"            | malformed message",
      })
  void expelsMisbehavingDroneAndContinues(String from, String to, String rule) throws Exception {
    drone("honest", text -> text);
    drone("hostile", text -> text.replaceAll(from, to));
    RunReport report = lead(2);
    assertThat(report.losses())
        .singleElement()
        .matches(loss -> loss.drone().equals("hostile"))
        .matches(loss -> loss.reason().contains(rule), rule);
    DroneResult honest = report.drones().getFirst();
    assertThat(honest.state()).isEqualTo(DroneResult.State.COMPLETE);
    assertThat(honest.iterationTotals().succeeded())
        .as("%s", honest.iterationTotals())
        .isEqualTo(10);
  }

  @Test
  void allowsOnlyLeaderToEndRun() throws Exception {
    drone("hostile", text -> text.replace("\"epoch\":1,", "\"epoch\":99,"));
    RunReport report = lead(1);
    assertThat(report.verdict()).as("%s", report.reasons()).isEqualTo(Verdict.PASSED);
  }

  @Test
  void signsNothingForIdWithLineBreak() throws Exception {
    drone("honest", text -> text);
    drone("hostile", text -> text.replaceFirst("(\"sender\":\"[^\"]+)", "$1\\\\nTEXT"));
    assertThat(lead(1).drones()).extracting(DroneResult::name).containsExactly("honest");
    assertThat(channels).isNotEmpty().noneMatch(channel -> channel.contains("\n"));
  }

  @Test
  void preventsDroneImpersonation() throws Exception {
    drone("honest", text -> text);
    drone("hostile", text -> text.replaceFirst("\"sender\":\"[^\"]+", "\"sender\":\"" + honest()));
    RunReport report = lead(1);
    assertThat(report.verdict()).as("%s", report.reasons()).isEqualTo(Verdict.PASSED);
    assertThat(report.iterationTotals().succeeded()).isEqualTo(20);
  }

  /** Returns the process id of the drone that the leader has answered, or nobody's. */
  private String honest() {
    return channels.stream()
        .filter(channel -> channel.contains(":drone:"))
        .map(channel -> channel.substring(channel.lastIndexOf(':') + 1))
        .findFirst()
        .orElse("nobody");
  }
}
