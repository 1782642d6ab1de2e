package io.orcastrike.core.internal.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.core.internal.metrics.MetricsSnapshot;
import io.orcastrike.core.internal.metrics.MetricsSnapshotBuilder;
import io.orcastrike.core.internal.metrics.SeriesStats;
import io.orcastrike.core.internal.protocol.Message.Membership;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class RetransmissionQueueTest {
  private static final long SECOND = 1_000_000_000L;

  private final RetransmissionQueue outbox = new RetransmissionQueue(Duration.ofSeconds(1));

  private int teamSize = 1;
  private long lastMessage;

  private List<Message.Batch> due(long now) {
    List<Message.Batch> sent = new ArrayList<>();
    outbox.sendDue(
        now,
        teamSize,
        batch -> {
          sent.add(batch);
          return ++lastMessage;
        });
    return sent;
  }

  private void addSeconds(int count) {
    for (int i = 0; i < count; i++) {
      outbox.add(Slices.of(i, i + 1, 5), null);
    }
  }

  private void answer(long message, long nextBatch) {
    outbox.acknowledge(new Message.Acknowledgement(Membership.WELCOME, "", message, 0, nextBatch));
  }

  @Test
  void sendsTheOldestFirst() {
    addSeconds(3);
    assertThat(due(0)).extracting(Message.Batch::number).containsExactly(1L, 2L, 3L);
    assertThat(due(0)).isEmpty();
  }

  @Test
  void reportsOldestPendingBatch() {
    addSeconds(2);
    assertThat(due(0)).allMatch(batch -> batch.oldestHeld() == 1);
    answer(2, 2);
    assertThat(due(SECOND)).singleElement().matches(batch -> batch.oldestHeld() == 2);
    answer(3, 3);
    assertThat(outbox.isEmpty()).isTrue();
    assertThat(outbox.oldest()).isEqualTo(3);
    assertThat(outbox.newest()).isEqualTo(2);
  }

  @Test
  void repeatsNothingThatASlowLeaderHasNotReadYet() {
    addSeconds(3);
    due(0);
    assertThat(due(20 * SECOND)).isEmpty();
    answer(1, 2);
    assertThat(due(40 * SECOND)).isEmpty();
  }

  @Test
  void repeatsALostBatchAndAllAfterItInOrder() {
    addSeconds(4);
    due(0);
    answer(3, 2);
    assertThat(due(SECOND)).extracting(Message.Batch::number).containsExactly(2L, 3L, 4L);
  }

  @Test
  void repeatsTheLastBatchOnceALaterHeartbeatIsAnswered() {
    addSeconds(1);
    due(0);
    answer(++lastMessage, 1);
    assertThat(due(SECOND)).hasSize(1);
  }

  @Test
  void repeatsABatchAtMostOnceASecond() {
    addSeconds(1);
    List<Long> sentAt = new ArrayList<>();
    for (long now = 0; now < 3 * SECOND; now += SECOND / 10) {
      if (!due(now).isEmpty()) {
        sentAt.add(now);
      }
      answer(lastMessage, 1);
    }
    assertThat(sentAt).containsExactly(0L, SECOND, 2 * SECOND);
  }

  @ParameterizedTest
  @CsvSource({"1, 30", "40, 6", "1000, 2"})
  void limitsTheBatchesOnTheirWayByTheSizeOfTheTeam(int drones, int expected) {
    teamSize = drones;
    addSeconds(30);
    assertThat(due(0)).hasSize(expected);
  }

  @Test
  void sendsTheNextBatchAsSoonAsOneIsAcknowledged() {
    teamSize = 1_000;
    addSeconds(5);
    due(0);
    answer(1, 2);
    assertThat(due(0)).extracting(Message.Batch::number).containsExactly(3L);
  }

  @Test
  void sendsTheBatchesBeyondItsWindowToASilentLeader() {
    teamSize = 1_000;
    addSeconds(5);
    due(0);
    List<Long> sent = new ArrayList<>();

    outbox.sendAll(
        SECOND,
        batch -> {
          sent.add(batch.number());
          return ++lastMessage;
        });

    assertThat(sent).containsExactly(3L, 4L, 5L);
  }

  @Test
  void ignoresStaleAcknowledgement() {
    addSeconds(1);
    answer(2, 2);
    answer(1, 1);
    assertThat(outbox.isEmpty()).isTrue();
  }

  @Test
  void splitsOversizedBatchesWithoutLoss() throws CodecException {
    MetricsSnapshot large = Slices.large(1, 250);
    outbox.add(large, Slices.last(Slices.sums(large)));
    List<Message.Batch> batches = due(0);
    List<MetricsSnapshot> parts = new ArrayList<>();
    for (Message.Batch batch : batches) {
      byte[] bytes =
          Codec.encode(
              new Envelope(
                  new Header(Header.VERSION, "r".repeat(40), "l".repeat(40), "s", 1, 1), batch));
      assertThat(bytes.length).isLessThanOrEqualTo(Codec.MAX_BYTES);
      Message.Batch read = (Message.Batch) Codec.decode(bytes).message();
      if (read.snapshot() != null) {
        parts.add(read.snapshot());
      }
    }
    assertThat(parts).hasSizeGreaterThan(3);
    assertThat(Slices.sums(parts.toArray(MetricsSnapshot[]::new))).isEqualTo(Slices.sums(large));
    assertSame(parts, large, MetricsSnapshot::workloads);
    assertSame(parts, large, MetricsSnapshot::series);
    assertSame(parts, large, MetricsSnapshot::longest);
    assertSame(parts, large, MetricsSnapshot::unfinished);
    assertSame(parts, large, MetricsSnapshot::checks);
    assertSame(parts, large, MetricsSnapshot::counters);
    assertSame(parts, large, MetricsSnapshot::distributions);
    assertSame(parts, large, MetricsSnapshot::errors);
    assertSame(parts, large, MetricsSnapshot::slowest);
    assertSame(parts, large, MetricsSnapshot::writes);
    assertThat(parts).allMatch(part -> part.from() == 3 && part.to() == 5);
    assertThat(batches).filteredOn(Message.Batch::closes).hasSize(1);
    Message.Batch closing = batches.get(batches.size() - 2);
    assertThat(closing.closes()).isTrue();
    assertThat(closing.snapshot().drone()).isEqualTo(large.drone());
    assertThat(batches.getLast().last()).isNotNull();
  }

  private static void assertSame(
      List<MetricsSnapshot> parts, MetricsSnapshot whole, Function<MetricsSnapshot, List<?>> list) {
    List<Object> joined = new ArrayList<>();
    parts.forEach(part -> joined.addAll(list.apply(part)));
    assertThat(joined).hasSameElementsAs(list.apply(whole)).hasSameSizeAs(list.apply(whole));
  }

  @Test
  void splitsManySmallDistributionsThatAreLargeInMemory() throws CodecException {
    List<SeriesStats> series =
        IntStream.range(0, 1_200)
            .<SeriesStats>mapToObj(i -> new SeriesStats(Slices.key("" + i), Slices.micros(9)))
            .toList();
    outbox.add(MetricsSnapshotBuilder.builder(Slices.of(0, 1)).series(series).build(), null);
    List<Message.Batch> batches = due(0);
    assertThat(batches).hasSizeGreaterThan(4);
    for (Message.Batch batch : batches) {
      Codec.decode(Codec.encode(new Envelope(new Header(Header.VERSION, "", "", "", 1, 1), batch)));
    }
  }
}
