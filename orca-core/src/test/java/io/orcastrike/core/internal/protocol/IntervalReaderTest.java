package io.orcastrike.core.internal.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.core.internal.metrics.MetricsSnapshot;
import io.orcastrike.core.internal.metrics.StatsTree;
import io.orcastrike.result.DroneInterval;
import io.orcastrike.result.Interval;
import io.orcastrike.result.RecordedInterval;
import io.orcastrike.result.internal.DroneHealthData;
import io.orcastrike.result.internal.DroneIntervalData;
import io.orcastrike.result.internal.DroneIntervalDataBuilder;
import io.orcastrike.result.internal.DroneStatsData;
import io.orcastrike.result.internal.StatsData;
import io.orcastrike.result.internal.SwarmIntervalData;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The intervals that a leader records can be read back, even while they are being written. */
class IntervalReaderTest {
  private static final TeamMember MEMBER = new TeamMember("p-1", "north \u20ac", "1.2");

  private final MetricsSnapshot snapshot = Slices.full();
  private final Interval interval = Slices.interval(snapshot);
  @TempDir Path folder;

  private byte[] ofDrone(long number) {
    return Codec.encode(
        new JournalEntry.DroneMetrics(MEMBER, 2, number, snapshot, number % 2 == 0));
  }

  private byte[] ofSwarm(int lost) {
    return Codec.encode(new JournalEntry.SwarmMetrics(interval, 3, lost));
  }

  private void write(byte[]... entries) throws IOException {
    Files.deleteIfExists(file());
    try (JournalFile journal = JournalFile.create(file())) {
      for (byte[] entry : entries) {
        journal.append(entry);
      }
    }
  }

  private List<RecordedInterval> read() throws IOException {
    try (IntervalReader record = IntervalReader.open(folder)) {
      List<RecordedInterval> read = read(record);
      record.checkEnd();
      return read;
    }
  }

  private static List<RecordedInterval> read(IntervalReader record) throws IOException {
    List<RecordedInterval> read = new ArrayList<>();
    for (RecordedInterval next = record.next(); next != null; next = record.next()) {
      read.add(next);
    }
    return read;
  }

  private Path file() {
    return folder.resolve(IntervalReader.NAME);
  }

  private DroneInterval expected(long number) {
    MetricsSnapshot.DroneStats of = snapshot.drone();
    return DroneIntervalDataBuilder.builder()
        .drone(2)
        .name(MEMBER.name())
        .process(MEMBER.process())
        .number(number)
        .fromSecond(snapshot.from())
        .toSecond(snapshot.to())
        .measured(new StatsTree(snapshot.series()).measured(0))
        .warmUp(StatsData.NONE)
        .iterationTotals(snapshot.totals())
        .isLastPart(number % 2 == 0)
        .stats(
            new DroneStatsData(
                of.lag(), of.wakeUpLag(), DroneHealthData.ifKnown(of.health()), of.users()))
        .build();
  }

  @Test
  void roundTripsIntervals() throws IOException {
    assertThat(IntervalReader.isIn(folder)).isFalse();
    write(ofDrone(9), ofSwarm(1), ofDrone(10));
    assertThat(IntervalReader.isIn(folder)).isTrue();
    assertThat(read())
        .containsExactly(
            expected(9),
            new SwarmIntervalData(interval, 3, 1),
            DroneIntervalDataBuilder.builder((DroneIntervalData) expected(10)).part(1).build());
    assertThat(expected(9).iterationTotals().started()).isEqualTo(6);
  }

  @Test
  void readsCompleteIntervalsDuringWriting() throws IOException {
    write(ofDrone(1), ofSwarm(0));
    byte[] whole = Files.readAllBytes(file());
    int first = 8 + ofDrone(1).length;
    Files.write(file(), new byte[0]);
    try (IntervalReader record = IntervalReader.open(folder)) {
      for (int i = 0; i < whole.length; i++) {
        Files.write(file(), new byte[] {whole[i]}, StandardOpenOption.APPEND);
        RecordedInterval next = record.next();
        if (i + 1 == first) {
          assertThat(next).isEqualTo(expected(1));
        } else if (i + 1 == whole.length) {
          assertThat(next).isEqualTo(new SwarmIntervalData(interval, 3, 0));
        } else {
          assertThat(next).as("byte %d", i).isNull();
        }
      }
      assertThat(record.next()).isNull();
      record.checkEnd();
    }
  }

  @Test
  void stopsAtCorruptEntryAndReportsItAfterRunEnds() throws IOException {
    write(ofDrone(1), ofSwarm(0), ofDrone(2));
    byte[] content = Files.readAllBytes(file());
    content[8 + ofDrone(1).length + 20] ^= 1;
    Files.write(file(), content);
    try (IntervalReader record = IntervalReader.open(folder)) {
      assertThat(read(record)).containsExactly(expected(1));
      assertThatThrownBy(record::checkEnd)
          .isInstanceOf(IOException.class)
          .hasMessageContaining(
              String.format(
                  Locale.ROOT,
                  "is corrupt after %,d of %,d bytes",
                  8 + ofDrone(1).length,
                  content.length))
          .hasMessageContaining(file().toString());
    }
  }

  @Test
  void reportsTruncatedEntryAfterRunEnds() throws IOException {
    write(ofDrone(1), ofSwarm(0));
    byte[] content = Files.readAllBytes(file());
    Files.write(file(), Arrays.copyOf(content, content.length - 1));
    assertThatThrownBy(this::read).hasMessageContaining("is corrupt after");
  }

  @Test
  void namesBothVersionsForFileOfAnotherFormat() throws IOException {
    write("{\"version\":999,\"entry\":[]}".getBytes(StandardCharsets.UTF_8));
    assertThatThrownBy(this::read)
        .isInstanceOf(IOException.class)
        .hasMessageContaining("interval file is from another Orca version")
        .hasMessageContaining("format: expected %s, was 999", JournalEntry.FORMAT)
        .hasMessageContaining(file().toString());
  }

  @Test
  void rejectsEntryThatIsNotInterval() throws IOException {
    write(
        Codec.encode(
            new JournalEntry.LoggedMessage(new Envelope(Messages.HEADER, new Message.Confirm(1)))));
    assertThatThrownBy(this::read)
        .isInstanceOf(IOException.class)
        .hasMessageContaining("interval file is corrupt")
        .hasMessageContaining(file().toString());
    write(new byte[] {1, 2, 3});
    assertThatThrownBy(this::read).hasMessageContaining("interval file is corrupt");
  }
}
