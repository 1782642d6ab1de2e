package io.orcastrike.core.internal.protocol;

import static io.orcastrike.core.internal.protocol.Times.CHANNELS;
import static io.orcastrike.core.internal.protocol.Times.LEADER;
import static io.orcastrike.core.internal.protocol.Times.RUN;
import static io.orcastrike.core.internal.protocol.Times.only;
import static io.orcastrike.core.internal.protocol.Times.sent;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.Plan;
import io.orcastrike.core.internal.leader.LeaderInbox;
import io.orcastrike.core.transport.InProcessTransport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The leader decodes each batch once. Content that cannot be decoded shows whether it tried. */
class RepeatedBatchTest extends LeaderFixture {
  private static final Identity FIRST = new Identity("first-secret");
  private static final Identity SECOND = new Identity("second-secret");
  private static final Plan PLAN =
      Plan.named("shop")
          .load("shoppers", LoadProfile.iterations(1))
          .scenario("pay", it -> {})
          .build();

  private final Codec codec = new Codec();
  private final InProcessTransport transport = new InProcessTransport();
  private LeaderInbox inbox;

  @BeforeEach
  void takeOneBatch() throws Exception {
    running(FIRST.process(), SECOND.process());
    inbox = new LeaderInbox(transport, CHANNELS, RUN, PLAN, codec, times::now, () -> 0);
    assertThat(only(deliver(json(Header.VERSION, FIRST, 1)), Effect.Merge.class)).hasSize(1);
  }

  @AfterEach
  void close() {
    inbox.close();
    transport.close();
  }

  @Test
  void acknowledgesRepeatedBatchWithoutDecodingIt() throws Exception {
    List<Effect> effects = deliver(spoiled(json(Header.VERSION, FIRST, 1)));

    assertThat(effects).hasSize(1);
    assertThat(sent(effects, Message.Acknowledgement.class))
        .containsExactly(new Message.Acknowledgement(Message.Membership.WELCOME, "", number, 0, 2));
  }

  @Test
  void doesNotDecodeABatchThatMustWaitForAnEarlierOne() throws Exception {
    List<Effect> effects = deliver(spoiled(json(Header.VERSION, FIRST, 3)));

    assertThat(effects).hasSize(1);
    assertThat(sent(effects, Message.Acknowledgement.class).getFirst().nextBatch()).isEqualTo(2);
  }

  @Test
  void decodesALaterBatchIfTheEarlierOneIsGone() throws Exception {
    String json = json(Header.VERSION, FIRST, 3).replace("\"oldestHeld\":1", "\"oldestHeld\":3");

    assertThat(only(deliver(json), Effect.Merge.class)).hasSize(1);
  }

  @Test
  void decodesNextBatch() throws Exception {
    assertExpels(spoiled(json(Header.VERSION, FIRST, 2)));
  }

  @Test
  void decodesSameNumberFromAnotherDrone() throws Exception {
    assertExpels(spoiled(json(Header.VERSION, SECOND, 1)));
  }

  @Test
  void rejectsBatchNumberZero() throws Exception {
    assertExpels(json(Header.VERSION, FIRST, 0));
  }

  @Test
  void rejectsRepeatedBatchOfAnotherVersion() throws Exception {
    assertExpels(json(Header.VERSION + 1, FIRST, 1));
  }

  private void assertExpels(String json) throws Exception {
    assertThat(only(deliver(json), Effect.Lost.class)).hasSize(1);
  }

  private String json(int version, Identity drone, long batch) {
    Header header = new Header(version, RUN, LEADER, drone.secret(), ++number, 0);
    return new String(codec.encode(new Envelope(header, batch(batch, 1))), UTF_8);
  }

  private static String spoiled(String json) {
    return json.substring(0, json.indexOf("\"series\"")) + "not JSON";
  }

  private List<Effect> deliver(String json) throws Exception {
    transport.publish(CHANNELS.leader(RUN), json.getBytes(UTF_8));
    List<Effect> effects = new ArrayList<>();
    inbox.read(leader, Duration.ZERO, effects::addAll);
    return effects;
  }
}
