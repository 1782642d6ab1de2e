package io.orcastrike.connections;

import static io.orcastrike.api.LoadProfile.iterations;
import static io.orcastrike.api.LoadProfile.users;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.entry;
import static org.assertj.core.api.Assertions.tuple;

import io.orcastrike.api.Conversation;
import io.orcastrike.api.DroneContext;
import io.orcastrike.api.Iteration;
import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.LoadTest;
import io.orcastrike.api.Metric;
import io.orcastrike.api.Parameters;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Threshold;
import io.orcastrike.core.Orca;
import io.orcastrike.core.config.JvmWarmUp;
import io.orcastrike.core.internal.time.FreezeProofClock;
import io.orcastrike.result.ConnectionResult;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.Verdict;
import io.orcastrike.testkit.OrcaAssertions;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how each way of ending a connection affects the verdict of a run on two drones. */
@Timeout(120)
class VerdictsTest {
  private static final List<Protocol> STREAMS =
      List.of(Protocol.SSE, Protocol.SSE_HTTP2, Protocol.GRPC);

  private final Servers servers;

  VerdictsTest() throws Exception {
    servers = new Servers();
  }

  @AfterEach
  void stop() throws Exception {
    servers.stop();
  }

  @Test
  @Tag("slow")
  void passesConnectionsThatAreHeldUntilTheLoadEnds() throws Exception {
    RunReport report =
        run(
            List.of(Protocol.values()),
            users(4).hold(ofSeconds(3)),
            (caller, it) -> caller.open(it).hold());

    OrcaAssertions.assertThat(report).passed().hasNoErrors().succeededIterations().isEqualTo(20);
    assertThat(report.connections())
        .extracting(ConnectionResult::opened, ConnectionResult::ended, ConnectionResult::lost)
        .hasSize(5)
        .containsOnly(tuple(4L, 0L, 0L));
    assertThat(report.measured().statuses()).containsExactly(entry("101", 8L), entry("200", 8L));
    assertThat(servers.records()).hasSize(20).filteredOn("goodbye"::equals).hasSize(8);
    assertThat(report.counters())
        .doesNotContainKeys("websocket holds ended early", "grpc holds ended early")
        .containsKey("websocket messages received")
        .containsEntry("sse messages received", 8L)
        .containsEntry("grpc messages received", 4L);
  }

  @Test
  void namesTheServiceOfAWebSocket() throws Exception {
    RunReport report =
        run(
            List.of(Protocol.WEBSOCKET),
            LoadProfile.iterations(1),
            (caller, it) -> caller.open(it).close());

    assertThat(report.info().targets())
        .filteredOn(target -> !target.startsWith("grpc:")) // every caller opens that client too
        .containsExactly("http://127.0.0.1:" + servers.port(Protocol.WEBSOCKET));
  }

  @ParameterizedTest
  @CsvSource({
    "WEBSOCKET, 3, 59, FAILED",
    "WEBSOCKET, 3, 60, PASSED",
    "STOMP,     2,  4, PASSED",
    "SSE,       3,  4, FAILED",
    "GRPC,      3,  4, FAILED"
  })
  @Tag("slow")
  void failsAboveFivePercentAndFromThreeLossesEvenIfNoIterationFails(
      Protocol protocol, long lost, long opened, Verdict verdict) throws Exception {
    Semaphore turn = new Semaphore(1); // so that the newest peer is the user's own
    RunReport report =
        run(
            List.of(protocol),
            iterations(opened).users(2),
            (caller, it) -> {
              turn.acquire();
              try (Conversation<?> conversation = caller.open(it)) {
                if (it.number() < lost) {
                  servers.peers.getLast().end(Peer.Ending.ERROR);
                  assertThatIOException().isThrownBy(conversation::hold);
                }
              } finally {
                turn.release();
              }
            });

    OrcaAssertions.assertThat(report).hasVerdict(verdict).succeededIterations().isEqualTo(opened);
    assertThat(report.connections())
        .extracting(ConnectionResult::opened, ConnectionResult::lost)
        .containsExactly(tuple(opened, lost));
    assertThat(servers.peers).hasSize((int) opened);
  }

  @ParameterizedTest
  @CsvSource({"WEBSOCKET, true", "GRPC, true", "SSE, false"})
  @Tag("slow")
  void warnsIfTheServerEndsHeldConnectionsNormally(Protocol protocol, boolean warns)
      throws Exception {
    Semaphore turn = new Semaphore(1); // so that the newest peer is the user's own
    RunReport report =
        run(
            List.of(protocol),
            iterations(4).users(2),
            (caller, it) -> {
              turn.acquire();
              try (Conversation<?> conversation = caller.open(it)) {
                servers.peers.getLast().end(Peer.Ending.NORMAL);
                conversation.hold();
              } finally {
                turn.release();
              }
            });

    OrcaAssertions.assertThat(report).passed().hasNoErrors();
    assertThat(report.warnings())
        .filteredOn(warning -> warning.startsWith("the target ended 4 of 4 "))
        .hasSize(warns ? 1 : 0);
  }

  /** It runs on the system clock, since clients time their gaps by that. */
  @Test
  void recordsALastGapWhenAStreamEnds() throws Exception {
    RunReport report =
        Orca.test(() -> test(STREAMS, iterations(2).users(2), VerdictsTest::openOrKeep))
            .drones(2)
            .jvmWarmUp(JvmWarmUp.NONE)
            .maxLag(Duration.ofHours(1))
            .start()
            .await();

    OrcaAssertions.assertThat(report).hasNoErrors();
    OrcaAssertions.assertThat(report).step("news > event gap").count().isEqualTo(4);
    OrcaAssertions.assertThat(report).step("news > message gap").count().isEqualTo(2);
  }

  @Test
  @Tag("machine") // a pause of the JVM would excuse the silence
  void failsThresholdsOnTheSilenceBeforeTheEnd() throws Exception {
    Threshold[] gaps = {
      Metric.max().scenario("SSE").step("news > event gap").below(ofMillis(400)),
      Metric.max().scenario("SSE_HTTP2").step("news > event gap").below(ofMillis(400)),
      Metric.max().scenario("GRPC").step("news > message gap").below(ofMillis(400))
    };
    RunReport report =
        run(
            STREAMS,
            iterations(2).users(2),
            (caller, it) -> {
              Conversation<?> stream = openOrKeep(caller, it);
              it.pause(ofSeconds(2));
              assertThat(stream.isOpen()).isTrue();
            },
            gaps);

    OrcaAssertions.assertThat(report).hasVerdict(Verdict.FAILED).hasNoErrors();
    for (Threshold gap : gaps) {
      OrcaAssertions.assertThat(report).hasThreshold(gap.toString(), ThresholdResult.State.FAILED);
    }
    OrcaAssertions.assertThat(report).step("news > event gap").count().isEqualTo(4);
    OrcaAssertions.assertThat(report).step("news > message gap").count().isEqualTo(2);
  }

  private static Conversation<?> openOrKeep(Caller caller, Iteration it) throws Exception {
    return it.number() == 0 ? caller.open(it) : caller.keep(it);
  }

  private interface Body {
    void run(Caller caller, Iteration it) throws Exception;
  }

  private RunReport run(List<Protocol> protocols, LoadProfile load, Body body, Threshold... limits)
      throws Exception {
    return Orca.test(() -> test(protocols, load, body, limits))
        .drones(2)
        .maxLag(Duration.ofHours(1))
        .clock(new FreezeProofClock())
        .start()
        .await();
  }

  /** Returns a test with one workload for each protocol, and a scenario of the same name. */
  private LoadTest test(
      List<Protocol> protocols, LoadProfile load, Body body, Threshold... limits) {
    class Load implements LoadTest {
      private final Map<Protocol, Caller> callers = new EnumMap<>(Protocol.class);

      @Override
      public Plan plan(Parameters parameters) {
        Plan.Builder plan = Plan.named("verdict");
        for (Protocol each : protocols) {
          plan.load(each.name(), load).scenario(each.name(), it -> body.run(callers.get(each), it));
        }
        List.of(limits).forEach(plan::threshold);
        return plan.build();
      }

      @Override
      public void prepare(DroneContext drone) {
        for (Protocol each : protocols) {
          callers.put(each, new Caller(drone, each, servers.port(each), Caller.PATIENT));
        }
      }
    }
    return new Load();
  }
}
