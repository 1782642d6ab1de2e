package io.orcastrike.core.internal.drone;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.core.internal.protocol.Channels;
import io.orcastrike.core.internal.protocol.Codec;
import io.orcastrike.core.internal.protocol.Header;
import io.orcastrike.core.internal.protocol.Message;
import io.orcastrike.core.internal.protocol.RefusalKind;
import io.orcastrike.core.internal.time.FreezeProofClock;
import io.orcastrike.core.transport.InProcessTransport;
import io.orcastrike.spi.TestLoader;
import io.orcastrike.spi.TestNotFoundException;
import io.orcastrike.spi.Transport;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** In this module's tests, a drone uses Orca 1.9.0. */
class DroneVersionTest {
  private static final TestLoader NO_TESTS =
      test -> {
        throw new TestNotFoundException(test);
      };

  private static final String ROLL_CALL =
      """
      {"header": {"version": %s, "run": "r", "leader": "l", "sender": "l", "number": 1, "sentAt": 1},
       "message": {"type": "roll-call", "version": "%s"}}
      """;

  @Test
  void answersLeadersOfAnotherReleaseWithTheSameMessages() throws Exception {
    assertThat(answerTo("1.9.5")).isInstanceOf(Message.Status.class);
    assertThat(answerTo("1.8.0")).isInstanceOf(Message.Status.class);
  }

  @Test
  void refusesLeaderOfANewerMinorRelease() throws Exception {
    String reason = "the leader uses Orca 1.10.0 and this drone uses Orca 1.9.0; upgrade the drone";

    assertThat(answerTo("1.10.0"))
        .isEqualTo(new Message.Refuse("drone", reason, RefusalKind.OTHER, "1.9.0"));
  }

  private static Message answerTo(String version) throws Exception {
    Channels channels = new Channels("tests");
    try (Transport transport = new InProcessTransport();
        Transport.Subscription leader = transport.subscribe(channels.leader("r"))) {
      DroneSettings settings =
          DroneFixture.settings(transport, "tests", NO_TESTS, new FreezeProofClock()).build();
      Drone drone = new Drone(settings, "secret");
      Thread thread = Thread.ofPlatform().start(drone);
      try (drone) {
        transport.publish(
            channels.announce(), ROLL_CALL.formatted(Header.VERSION, version).getBytes(UTF_8));
        return Codec.decode(leader.next(Duration.ofSeconds(30)).orElseThrow()).message();
      } finally {
        thread.join(Duration.ofSeconds(30));
      }
    }
  }
}
