package io.orcastrike.core.internal.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Ledger;
import io.orcastrike.result.LedgerResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Ledgers whose ids are UUIDs. */
class UuidsTest {
  private static final Ledger ORDERS = Ledger.named("orders").usingUuids();
  private static final WriteIds IDS =
      WriteIds.of(
          "run", List.of(Ledger.named("mails"), ORDERS, Ledger.named("bills").usingUuids()));

  private static void assertIsUuid(String id) {
    UUID uuid = UUID.fromString(id);
    assertThat(uuid).hasToString(id);
    assertThat(List.of(uuid.version(), uuid.variant())).containsExactly(4, 2);
  }

  @Test
  void areValidAndDistinctUpToAllLimits() {
    List<Ledger> ledgers =
        IntStream.range(0, 26).mapToObj(i -> Ledger.named("" + i).usingUuids()).toList();
    List<String> all = new ArrayList<>();
    for (String run : List.of("one", "another")) {
      WriteIds ids = WriteIds.of(run, ledgers);
      for (String ledger : ids.ledgers()) {
        for (int drone : new int[] {0, 1, 16, 999}) {
          for (long counter : new long[] {0, 1, 16, 250_000_000, (1L << 48) - 1}) {
            all.add(ids.series(ledger, drone).id(counter));
            assertThat(all.getLast()).startsWith(ids.prefix());
          }
        }
      }
    }

    assertThat(all).doesNotHaveDuplicates().allSatisfy(UuidsTest::assertIsUuid);
  }

  @Test
  void areHandedOutWithoutAPlan() {
    assertIsUuid(WriteRecorder.forAnyLedger(7).log(ORDERS).id(0));
  }

  @Test
  void shareTheirPrefixWithTheOtherIdsOfTheRun() {
    assertThat(IDS.series("mails", 999).id(250_000_000))
        .startsWith(IDS.prefix())
        .hasSizeLessThanOrEqualTo(32);
  }

  @Test
  void areFoundInEitherCaseButOtherwiseOnlyAsWritten() {
    WriteRecorder recorder = new WriteRecorder(IDS, 10);
    WriteRecorder.Log log = recorder.log(ORDERS);
    IntStream.range(0, 12).forEach(_ -> log.end(log.attempt(0), true, false));
    WriteHistory history = new WriteHistory(IDS.ledgers(), 11, 1 << 30);
    history.add(10, recorder.cut(true));
    String start = IDS.series("orders", 10).start();
    List<String> unexpected =
        List.of(log.id(12), start, start + "b", start + "+0000000000b", start + "f".repeat(20));

    LedgerReading reading = history.reading("orders", IDS, _ -> true, id -> id);
    IntStream.range(0, 11).mapToObj(log::id).forEach(reading);
    reading.accept(log.id(10).toUpperCase(Locale.ROOT));
    unexpected.forEach(reading);
    reading.accept(IDS.series("mails", 10).id(11));
    reading.accept(IDS.series("bills", 10).id(11));
    reading.accept(WriteIds.of("other", List.of(ORDERS)).series("orders", 10).id(11));
    LedgerResult result = reading.result(1);

    assertThat(result.lost().orElseThrow().ids()).containsExactly(log.id(11));
    assertThat(result.duplicated().orElseThrow().ids()).containsExactly(log.id(10));
    assertThat(result.unexpected().orElseThrow().ids()).isEqualTo(unexpected);
    assertThat(result.ignored().orElseThrow()).isEqualTo(3);
  }
}
