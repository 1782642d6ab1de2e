package io.orcastrike.core.internal.protocol;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.core.internal.metrics.MetricsSnapshot;
import io.orcastrike.core.internal.metrics.StatsTree;
import io.orcastrike.result.DroneInterval;
import io.orcastrike.result.RecordedInterval;
import io.orcastrike.result.internal.DroneHealthData;
import io.orcastrike.result.internal.DroneIntervalDataBuilder;
import io.orcastrike.result.internal.DroneStatsData;
import io.orcastrike.result.internal.SwarmIntervalData;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;

/**
 * Reads the recorded intervals from a run's folder, even while the run is in progress.
 *
 * <p>Used by one thread at a time.
 */
public final class IntervalReader implements AutoCloseable {
  /** The file's name. */
  public static final String NAME = "journal-intervals";

  private final Path file;
  private final FileChannel channel;
  private int nextPart;

  private IntervalReader(Path file, FileChannel channel) {
    this.file = file;
    this.channel = channel;
  }

  /** Tells whether a folder contains an interval file. */
  public static boolean isIn(Path folder) {
    return Files.exists(folder.resolve(NAME));
  }

  /**
   * Opens the interval file in a run's folder, at its beginning.
   *
   * @throws IOException if there is none
   */
  public static IntervalReader open(Path folder) throws IOException {
    return openFile(folder.resolve(NAME));
  }

  /** Like {@link #open}, for an interval file of any name. */
  public static IntervalReader openFile(Path file) throws IOException {
    return new IntervalReader(file, FileChannel.open(file, StandardOpenOption.READ));
  }

  /**
   * Returns the next interval, or null if there is none yet.
   *
   * @throws IOException if the entry is unreadable or not an interval
   */
  public @Nullable RecordedInterval next() throws IOException {
    long position = channel.position();
    byte[] entry = JournalFile.read(channel);
    if (entry == null) {
      channel.position(position); // perhaps it is being written
      return null;
    }
    try {
      return interval(Codec.decodeEntry(entry));
    } catch (CodecException e) {
      throw e.inFile("interval file", file);
    }
  }

  /**
   * Checks that no unread data remains. Call only for a finished run.
   *
   * @throws IOException if data remains
   */
  public void checkEnd() throws IOException {
    if (channel.position() < channel.size()) {
      throw new IOException(
          ("the run record is corrupt after %s of %s bytes: %s; restore it from a copy of the"
                  + " run folder")
              .formatted(Formats.count(channel.position()), Formats.count(channel.size()), file));
    }
  }

  private RecordedInterval interval(JournalEntry entry) throws CodecException {
    return switch (entry) {
      case JournalEntry.DroneMetrics of -> interval(of);
      case JournalEntry.SwarmMetrics of ->
          new SwarmIntervalData(of.interval(), of.team(), of.lost());
      default ->
          throw new CodecException(
              "expected an interval, found " + entry.getClass().getSimpleName());
    };
  }

  private DroneInterval interval(JournalEntry.DroneMetrics of) {
    MetricsSnapshot part = of.part();
    MetricsSnapshot.DroneStats generator = part.drone();
    int index = nextPart;
    nextPart = of.closes() ? 0 : index + 1;
    StatsTree tree = new StatsTree(part.series());
    return DroneIntervalDataBuilder.builder()
        .drone(of.drone())
        .name(of.member().name())
        .process(of.member().process())
        .number(of.number())
        .part(index)
        .fromSecond(part.from())
        .toSecond(part.to())
        .measured(tree.measured(0))
        .warmUp(tree.warmUp(0))
        .iterationTotals(part.totals())
        .isLastPart(of.closes())
        .stats(
            new DroneStatsData(
                generator.lag(),
                generator.wakeUpLag(),
                DroneHealthData.ifKnown(generator.health()),
                generator.users()))
        .build();
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
