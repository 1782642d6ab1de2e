package io.orcastrike.core.internal.protocol;

import static io.orcastrike.core.internal.protocol.Attachments.PIECE_BYTES;
import static io.orcastrike.core.internal.protocol.Times.CHANNELS;
import static io.orcastrike.core.internal.protocol.Times.LEADER;
import static io.orcastrike.core.internal.protocol.Times.RUN;
import static io.orcastrike.core.internal.protocol.Times.only;
import static io.orcastrike.core.internal.protocol.Times.sent;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.core.config.DroneInfo;
import io.orcastrike.core.internal.protocol.LeaderStateMachine.State;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** A drone fetches an inline test and rows from a leader, over a connection with faults. */
class DownloadTest extends LeaderFixture {
  private static final int STEP_MILLIS = 50;
  private static final int PIECES = 43;
  private static final Map<String, byte[]> ATTACHMENTS =
      Map.of("test", bytes(2 * PIECE_BYTES), "rows", bytes(40 * PIECE_BYTES + 1));

  private final Queue<Delivery> onTheWay =
      new PriorityQueue<>(Comparator.comparingLong(Delivery::at).thenComparing(Delivery::order));
  private final List<Effect> performed = new ArrayList<>();
  private DroneStateMachine drone;
  private long millis;
  private long freeAt;

  /** Returns after how many milliseconds each copy of a message arrives. */
  private Function<Message, LongStream> delays = _ -> LongStream.of(0);

  private record Delivery(long at, long order, Effect.Send send) {}

  DownloadTest() {
    begin(ATTACHMENTS, 1);
  }

  private void begin(Map<String, byte[]> attachments, int places) {
    LeaderSettings settings =
        LeaderSettingsBuilder.builder(settings(LEADER, 1, places, 0))
            .attachments(attachments)
            .build();
    leader = setUp(settings);
    drone = new DroneStateMachine("d", "north", "", Times.SWARM, CHANNELS, times.now());
    onTheWay.clear();
    performed.clear();
  }

  @Test
  void sendsEachPieceOnce() {
    runUntil(this::isDownloaded, 1);

    assertIntact(ATTACHMENTS);
    assertThat(sent(performed, Message.Piece.class)).hasSize(PIECES);
  }

  @Test
  void fetchesEmptyRows() {
    begin(Map.of("rows", new byte[0]), 1);
    runUntil(this::isDownloaded, 1);

    assertIntact(Map.of("rows", new byte[0]));
  }

  @Test
  void fitsAPieceInOneMessage() throws CodecException {
    runUntil(this::isDownloaded, 1);
    Message.Piece second = sent(performed, Message.Piece.class).get(1);

    byte[] encoded = Codec.encode(new Envelope(Messages.HEADER, second));

    assertThat(Codec.decode(encoded).message()).isEqualTo(second);
  }

  @Test
  void survivesLossRepeatsAndReordering() {
    for (int seed = 0; seed < 20; seed++) {
      Random random = new Random(seed);
      begin(ATTACHMENTS, 1);
      delays = _ -> random.longs(random.nextInt(5) == 0 ? 0 : 2, 0, 1_500);
      runUntil(this::isDownloaded, 600);

      assertIntact(ATTACHMENTS);
    }
  }

  @Test
  void givesASlowDownloadItsTimeAndThenTheWholeTimeToPrepare() {
    delays = this::slowly;
    runUntil(this::isDownloaded, 1_000);

    assertThat(millis).isGreaterThan(800_000);
    assertThat(sent(performed, Message.Piece.class)).hasSize(PIECES);
    long downloadedAt = millis;
    runUntil(() -> leader.failure().isPresent(), 125);
    assertThat(millis - downloadedAt).isGreaterThan(119_000);
    assertThat(leader.failure().orElseThrow()).contains("--prepare-within");
  }

  /** A piece takes 20 s, and holds up the leader's later messages. */
  private LongStream slowly(Message message) {
    if (message instanceof Message.Piece) {
      freeAt = Math.max(freeAt, millis) + 20_000;
    }
    boolean isBehindPieces =
        message instanceof Message.Piece || message instanceof Message.Acknowledgement;
    return LongStream.of(isBehindPieces ? Math.max(0, freeAt - millis) : 0);
  }

  @Test
  void refusesTheRunIfPiecesNeverArrive() {
    losePieces();
    runUntil(() -> !only(performed, Effect.Release.class).isEmpty(), 35);
    runUntil(() -> leader.failure().isPresent(), 65);

    assertThat(only(performed, Effect.Prepare.class)).as("it is free for other runs").hasSize(1);
    assertThat(leader.failure().orElseThrow())
        .contains("north refused: the download of the test or its rows stalled");
    assertThat(only(performed, Effect.Waiting.class))
        .anyMatch(it -> it.reason().contains("drones are downloading"));
  }

  @Test
  void downloadsAgainAfterALongOutage() {
    delays = _ -> LongStream.of(STEP_MILLIS);
    runUntil(() -> sent(performed, Message.Piece.class).size() > 5, 5);
    delays = _ -> LongStream.empty();
    runUntil(() -> millis > 45_000, 50);

    delays = _ -> LongStream.of(0);
    runUntil(this::isDownloaded, 5);

    assertIntact(ATTACHMENTS);
    perform(drone.prepared(Times.PREPARED, times.now()));
    runUntil(() -> leader.state() == State.RUNNING, 1);
  }

  private void losePieces() {
    delays = message -> message instanceof Message.Piece ? LongStream.empty() : LongStream.of(0);
  }

  @Test
  void sendsOnePiecePerRollCallToADroneThatDoesNotRead() {
    admit("a");
    for (int second = 0; second < 3; second++) {
      List<Effect> effects = new ArrayList<>();
      for (int i = 0; i < 40; i++) {
        effects.addAll(receive("a", fetch("rows", i * PIECE_BYTES, i)));
      }
      assertThat(only(effects, Effect.Send.class))
          .extracting(Effect.Send::channel)
          .containsExactly(CHANNELS.drone("a"));
      advance(1);
    }
  }

  @Test
  void limitsPiecesForADroneThatPosesAsMany() {
    begin(ATTACHMENTS, 1);
    List<Effect> effects = new ArrayList<>();
    for (String process : IntStream.range(0, 300).mapToObj(Integer::toString).toList()) {
      admit(process);
      effects.addAll(receive(process, fetch("rows", 0, 0)));
      receive(process, status(process, DroneInfo.State.IDLE, ""));
    }

    assertThat(sent(effects, Message.Piece.class)).hasSize(Attachments.WINDOW);
  }

  @Test
  void servesWaitingDronesInTheirOrderAsReceiptsArrive() {
    begin(ATTACHMENTS, 20);
    for (int drone = 0; drone < 20; drone++) {
      admit("d" + drone);
      assertThat(receive("d" + drone, fetch("rows", 0, 0)))
          .hasSize(drone < Attachments.WINDOW ? 1 : 0);
    }
    long receipt = times.now().wall();

    List<Effect> effects = new ArrayList<>(receive("d0", fetch("test", 0, receipt)));
    effects.addAll(receive("d1", fetch("", 0, receipt)));

    assertThat(only(effects, Effect.Send.class))
        .extracting(Effect.Send::channel)
        .containsExactly(CHANNELS.drone("d16"), CHANNELS.drone("d17"));
  }

  @Test
  void sendsNoCopyForARequestThatCrossedThePiece() {
    admit("a");
    Message.Fetch repeated = fetch("rows", 0, 0);
    assertThat(receive("a", repeated)).hasSize(1);
    advance(2);

    assertThat(receive("a", repeated)).isEmpty();
  }

  @Test
  void doesNotCountSlowRollCallsAsWaitingForDrones() {
    admit("a");
    for (int i = 0; i < 40; i++) {
      receive("a", status("a", DroneInfo.State.PREPARING, RUN));
      times.advance(5_000);
      tick();
    }

    assertThat(leader.failure()).isEmpty();
  }

  @Test
  void ignoresRequestsWithoutAPlaceOrForNoPiece() {
    admit("a");
    idle("b");

    assertThat(receive("b", fetch("rows", 0, 0))).isEmpty();
    assertThat(receive("a", fetch("other", 0, 0))).isEmpty();
    assertThat(receive("a", fetch("rows", -1, 0))).isEmpty();
    assertThat(receive("a", fetch("rows", Integer.MAX_VALUE, 0))).isEmpty();
    assertThat(receive("a", fetch("rows", 0, 0))).hasSize(1);
  }

  private Message.Fetch fetch(String digest, int offset, long receipt) {
    return new Message.Fetch(digest, offset, receipt, times.now().wall());
  }

  private void admit(String process) {
    idle(process);
    receive(process, new Message.Preparing());
  }

  private void runUntil(BooleanSupplier condition, int maxSeconds) {
    long end = millis + 1_000L * maxSeconds;
    while (!condition.getAsBoolean()) {
      assertThat(millis)
          .as("the time; the leader's failure is %s", leader.failure())
          .isLessThan(end);
      millis += STEP_MILLIS;
      times.advance(STEP_MILLIS);
      drone.cleanedUp();
      perform(leader.tick(times.now()));
      perform(drone.tick(times.now()));
      while (!onTheWay.isEmpty() && onTheWay.peek().at() <= millis) {
        Effect.Send send = onTheWay.remove().send();
        perform(
            send.channel().equals(CHANNELS.leader(RUN))
                ? leader.receive(send.envelope(), times.now())
                : drone.receive(send.envelope(), times.now()));
      }
    }
  }

  private void perform(List<Effect> effects) {
    performed.addAll(effects);
    for (Effect.Send send : only(effects, Effect.Send.class)) {
      delays
          .apply(send.envelope().message())
          .forEach(delay -> onTheWay.add(new Delivery(millis + delay, ++number, send)));
    }
  }

  private boolean isDownloaded() {
    return performed.stream().anyMatch(Effect.Downloaded.class::isInstance);
  }

  private void assertIntact(Map<String, byte[]> expected) {
    Map<String, byte[]> got = only(performed, Effect.Downloaded.class).getFirst().attachments();
    assertThat(got).containsOnlyKeys(expected.keySet());
    expected.forEach((digest, content) -> assertThat(got.get(digest)).isEqualTo(content));
  }

  private static byte[] bytes(int count) {
    byte[] bytes = new byte[count];
    new Random(count).nextBytes(bytes);
    return bytes;
  }
}
