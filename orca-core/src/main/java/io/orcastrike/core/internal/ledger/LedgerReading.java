package io.orcastrike.core.internal.ledger;

import io.orcastrike.api.internal.ControlCharacters;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.core.internal.text.TextClipper;
import io.orcastrike.result.AffectedWrites;
import io.orcastrike.result.LedgerResult;
import io.orcastrike.result.internal.LedgerResultData;
import io.orcastrike.result.internal.LedgerResultDataBuilder;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Compares the ids that one call of a reader finds with a ledger. Ids are not kept, only a few bits
 * for each write.
 *
 * <p>Safe for use by many threads.
 */
public final class LedgerReading implements Consumer<String> {
  private static final int MAX_ID_LENGTH = 100;

  private final String ledger;
  private final WriteIds ids;
  private final boolean isUuid;
  private final UnaryOperator<String> mask;

  /** By the part of their ids before the counter, in the order of the team. */
  private final Map<String, Found> drones = new LinkedHashMap<>();

  private final Set<String> unexpectedIds = new LinkedHashSet<>();
  private long unexpected;
  private long unreported;
  private long ignored;

  /**
   * What was found of one drone's writes.
   *
   * @param isComplete whether the leader knows of all of them
   */
  private record Found(
      IdSeries ids,
      DroneWrites writes,
      boolean isComplete,
      BitSet once,
      BitSet twice,
      BitSet thrice) {
    void add(int counter) {
      (!once.get(counter) ? once : !twice.get(counter) ? twice : thrice).set(counter);
    }

    /** Returns the writes that were found more often than they can have been sent. */
    BitSet duplicated(BitSet acknowledged) {
      BitSet duplicated = (BitSet) thrice.clone();
      twice.stream()
          .filter(counter -> !writes.wasResent(counter))
          // A resend is reported when its write ends, which may be in the missing data.
          .filter(counter -> isComplete || acknowledged.get(counter))
          .forEach(duplicated::set);
      return duplicated;
    }
  }

  LedgerReading(
      String ledger,
      WriteIds ids,
      List<DroneWrites> team,
      IntPredicate isComplete,
      UnaryOperator<String> mask) {
    this.ledger = ledger;
    this.ids = ids;
    this.isUuid = ids.series(ledger, 0).isUuid();
    this.mask = mask;
    for (int i = 0; i < team.size(); i++) {
      DroneWrites writes = team.get(i);
      boolean knowsAll = isComplete.test(i) && !writes.overflowed();
      IdSeries series = ids.series(ledger, i);
      drones.put(
          series.start(),
          new Found(series, writes, knowsAll, new BitSet(), new BitSet(), new BitSet()));
    }
  }

  @Override
  public synchronized void accept(@Nullable String stored) {
    String text = stored == null ? "" : stored.strip();
    // RFC 9562 lets a store change the case of a UUID.
    String id = isUuid ? text.toLowerCase(Locale.ROOT) : text;
    if (ids.isForeign(id, ledger)) {
      ignored++;
      return;
    }
    Found drone = drones.get(id.substring(0, id.lastIndexOf('-') + 1));
    long counter = drone == null ? -1 : drone.ids.counter(id);
    if (drone == null || counter < 0) {
      addUnexpected(text);
    } else if (counter < drone.writes.attempted()) {
      drone.add((int) counter);
    } else if (drone.isComplete) {
      addUnexpected(text);
    } else {
      unreported++;
    }
  }

  /** Repeats of an id are recognized only among the examples. */
  private void addUnexpected(String id) {
    unexpected += unexpectedIds.contains(id) ? 0 : 1;
    if (unexpectedIds.size() < AffectedWrites.MAX_EXAMPLES) {
      unexpectedIds.add(id);
    }
  }

  private String printable(String id) {
    return TextClipper.clip(ControlCharacters.replace(mask.apply(id), " "), MAX_ID_LENGTH);
  }

  /**
   * Returns the comparison, once the reader has returned.
   *
   * @param readings how often the reader has been called
   */
  public synchronized LedgerResult result(int readings) {
    AffectedWritesBuilder lost = new AffectedWritesBuilder();
    AffectedWritesBuilder duplicated = new AffectedWritesBuilder();
    AffectedWritesBuilder recovered = new AffectedWritesBuilder();
    long found = 0;
    long resent = 0;
    for (Found drone : drones.values()) {
      BitSet acknowledged = drone.writes.acknowledged();
      BitSet tooOften = drone.duplicated(acknowledged);
      lost.add(without(acknowledged, drone.once), drone.writes, drone.ids);
      duplicated.add(tooOften, drone.writes, drone.ids);
      recovered.add(without(drone.once, acknowledged), drone.writes, drone.ids);
      found += drone.once.cardinality();
      resent += drone.twice.cardinality() - tooOften.cardinality();
    }
    List<AffectedWrites.ExampleWrite> examples =
        unexpectedIds.stream()
            .map(id -> new AffectedWrites.ExampleWrite(printable(id), OptionalLong.empty()))
            .toList();
    return LedgerResultData.toBuilder(failure(readings, ""))
        .found(OptionalLong.of(found))
        .lost(Optional.of(lost.build()))
        .duplicated(Optional.of(duplicated.build()))
        .unexpected(Optional.of(new AffectedWrites(unexpected, examples, List.of())))
        .recovered(Optional.of(recovered.build()))
        .resent(OptionalLong.of(resent))
        .unreported(OptionalLong.of(unreported))
        .ignored(OptionalLong.of(ignored))
        .build();
  }

  private static BitSet without(BitSet all, BitSet others) {
    BitSet rest = (BitSet) all.clone();
    rest.andNot(others);
    return rest;
  }

  /** Returns a result with only what the drones reported, for a reader that did not succeed. */
  public LedgerResult failure(int readings, String reason) {
    List<DroneWrites> team = drones.values().stream().map(Found::writes).toList();
    return LedgerResultDataBuilder.builder()
        .name(ledger)
        .prefix(ids.prefix())
        .attempted(team.stream().mapToLong(DroneWrites::attempted).sum())
        .acknowledged(team.stream().mapToLong(each -> each.acknowledged().cardinality()).sum())
        .readings(readings)
        .failure(reason)
        .gap(gap())
        .build();
  }

  private String gap() {
    for (Found drone : drones.values()) {
      if (drone.writes.overflowed()) {
        return "the leader can verify only %s writes per drone; give it more memory, or write less"
            .formatted(Formats.count(drone.writes.limit()));
      }
    }
    return drones.values().stream().allMatch(Found::isComplete)
        ? ""
        : "a drone's last writes were not reported";
  }
}
