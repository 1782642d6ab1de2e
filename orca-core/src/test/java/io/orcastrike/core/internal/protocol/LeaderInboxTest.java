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
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Messages that wait together are decoded on several threads, and must still count one by one. */
class LeaderInboxTest extends LeaderFixture {
  private static final Identity FIRST = new Identity("first-secret");
  private static final Identity SECOND = new Identity("second-secret");
  private static final Plan PLAN =
      Plan.named("shop")
          .load("shoppers", LoadProfile.iterations(1))
          .scenario("pay", _ -> {})
          .build();

  private final InProcessTransport transport = new InProcessTransport();
  private LeaderInbox inbox;

  @BeforeEach
  void takeOneBatch() throws Exception {
    running(FIRST.process(), SECOND.process());
    inbox = new LeaderInbox(transport, CHANNELS, RUN, PLAN, times::now, () -> 0);
    assertThat(only(deliver(json(Header.VERSION, FIRST, 1)), Effect.Merge.class)).hasSize(1);
  }

  @AfterEach
  void close() {
    inbox.close();
    transport.close();
  }

  @Test
  void acknowledgesARepeatedBatchWithoutMergingIt() throws Exception {
    List<Effect> effects = deliver(json(Header.VERSION, FIRST, 1));

    assertThat(effects).hasSize(1);
    assertThat(sent(effects, Message.Acknowledgement.class))
        .containsExactly(new Message.Acknowledgement(Message.Membership.WELCOME, "", number, 0, 2));
  }

  @Test
  void mergesManyLargeBatchesInTheirOrder() throws Exception {
    String[] batches =
        LongStream.rangeClosed(2, 100)
            .mapToObj(batch -> json(Header.VERSION, FIRST, batch))
            .toArray(String[]::new);

    assertThat(only(deliver(batches), Effect.Merge.class))
        .map(merge -> merge.batch().number())
        .isEqualTo(LongStream.rangeClosed(2, 100).boxed().toList());
  }

  @Test
  void endsARoundAfterASecondAndGoesOnInTheNext() throws Exception {
    for (long batch = 2; batch <= 6; batch++) {
      transport.publish(CHANNELS.leader(RUN), json(Header.VERSION, FIRST, batch).getBytes(UTF_8));
    }
    List<Effect> first = new ArrayList<>();

    inbox.read(
        leader,
        Duration.ZERO,
        effects -> {
          first.addAll(effects);
          times.advance(400);
        },
        () -> {});

    assertThat(only(first, Effect.Merge.class)).hasSize(3);
    assertThat(only(deliver(), Effect.Merge.class)).hasSize(2);
  }

  @Test
  void waitsLongerForASilentDroneWhileMessagesAreUnread() throws Exception {
    for (long batch = 2; batch <= 3; batch++) {
      transport.publish(CHANNELS.leader(RUN), json(Header.VERSION, FIRST, batch).getBytes(UTF_8));
    }
    inbox.read(leader, Duration.ZERO, _ -> times.advance(1_000), () -> {});

    assertThat(only(advance(50, FIRST.process()), Effect.Lost.class)).isEmpty();
    assertThat(only(advance(15, FIRST.process()), Effect.Lost.class)).hasSize(1);
  }

  @Test
  void expelsOnlyTheDroneWhoseBatchIsMalformed() throws Exception {
    List<Effect> effects =
        deliver(
            json(Header.VERSION, FIRST, 2),
            json(Header.VERSION, SECOND, 1).replace("\"series\"", "not JSON"),
            json(Header.VERSION, FIRST, 3));

    assertThat(only(effects, Effect.Lost.class)).hasSize(1);
    assertThat(only(effects, Effect.Merge.class))
        .hasSize(2)
        .map(Effect.Merge::drone)
        .doesNotContain(leader.losses().getFirst().drone());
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

  /** Returns a batch that is padded to 100 KB. */
  private String json(int version, Identity drone, long batch) {
    Header header = new Header(version, RUN, LEADER, drone.secret(), ++number, 0);
    Message message = new Message.Batch(batch, 1, Slices.of(0, 1, 5), true, null);
    return new String(Codec.encode(new Envelope(header, message)), UTF_8) + " ".repeat(100_000);
  }

  private List<Effect> deliver(String... messages) throws Exception {
    for (String json : messages) {
      transport.publish(CHANNELS.leader(RUN), json.getBytes(UTF_8));
    }
    List<Effect> effects = new ArrayList<>();
    inbox.read(leader, Duration.ZERO, effects::addAll, () -> {});
    return effects;
  }
}
