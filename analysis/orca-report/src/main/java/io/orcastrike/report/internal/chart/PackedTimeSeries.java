package io.orcastrike.report.internal.chart;

import io.orcastrike.report.internal.format.StepSummary;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.IterationOutcome;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.SeriesKey;
import io.orcastrike.result.SeriesStats;
import io.orcastrike.result.TimeSeries;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * A run's time series, packed so that the page can compute percentiles for any part of the run.
 * Neighbouring points are merged if the page would grow too large.
 *
 * @param grid the time spans that have data
 * @param series what was measured in them
 */
public record PackedTimeSeries(List<Piece> grid, List<Packed> series) {
  /** The size budget for a page's time series: a base, an amount per series, and a cap. */
  private static final int CHARACTERS = 80_000;

  private static final int CHARACTERS_EACH = 4_000;
  private static final int MAX_CHARACTERS = 500_000;

  /** A time span in seconds of the run, end exclusive. */
  public record Piece(int fromSecond, int toSecond) {}

  /**
   * A packed series. Each non-empty point starts with its grid distance from the previous one.
   * Successes then have the buckets of response time (if the series has it) and service time. Other
   * outcomes have only a count.
   */
  public record Packed(int row, IterationOutcome outcome, String blocks) {}

  private record Block(int place, long count, Buckets response, Buckets service) {
    Block join(Block other) {
      return new Block(
          place, count + other.count, response.plus(other.response), service.plus(other.service));
    }
  }

  private record Unpacked(
      int row, boolean hasResponseTimes, IterationOutcome outcome, List<Block> blocks) {}

  public static PackedTimeSeries of(RunReport report, List<StepSummary> rows) {
    if (report.timeSeries().isEmpty()) {
      return whole(report.series(), rows, report.elapsed().toNanos() / 1e9);
    }
    int wanted = CHARACTERS + CHARACTERS_EACH * report.timeSeries().size();
    return of(report.timeSeries(), rows, Math.min(MAX_CHARACTERS, wanted));
  }

  /** Returns time series with a single point for the whole run. */
  public static PackedTimeSeries whole(
      List<SeriesStats> all, List<StepSummary> rows, double seconds) {
    int end = (int) Math.max(1, Math.ceil(seconds));
    List<TimeSeries> timeSeries = new ArrayList<>();
    for (SeriesStats series : all) {
      TimeSeries.Point block = new TimeSeries.Point(0, end, series.response(), series.service());
      timeSeries.add(new TimeSeries(series.key(), List.of(block)));
    }
    return of(timeSeries, rows, Integer.MAX_VALUE);
  }

  static PackedTimeSeries of(
      List<TimeSeries> timeSeries, List<StepSummary> rows, int maxCharacters) {
    NavigableMap<Integer, Integer> ends = new TreeMap<>();
    for (TimeSeries overTime : timeSeries) {
      overTime.points().forEach(b -> ends.merge(b.fromSecond(), b.toSecond(), Math::max));
    }
    List<Piece> grid = new ArrayList<>();
    Map<Integer, Integer> places = new HashMap<>();
    ends.forEach(
        (from, to) -> {
          places.put(from, grid.size());
          grid.add(new Piece(from, to));
        });
    List<Unpacked> all = unpacked(timeSeries, rows, places);
    int joined = 1;
    while (true) {
      List<Packed> packed = new ArrayList<>();
      long characters = 0;
      for (Unpacked series : all) {
        String blocks = pack(series, joined);
        characters += blocks.length();
        packed.add(new Packed(series.row(), series.outcome(), blocks));
      }
      if (characters <= maxCharacters || joined >= grid.size()) {
        return new PackedTimeSeries(join(grid, joined), packed);
      }
      joined *= 2;
    }
  }

  private static List<Unpacked> unpacked(
      List<TimeSeries> timeSeries, List<StepSummary> rows, Map<Integer, Integer> places) {
    Map<StepSummary.Key, Integer> numbers = new HashMap<>();
    for (int i = 0; i < rows.size(); i++) {
      numbers.put(rows.get(i).key(), i);
    }
    List<Unpacked> all = new ArrayList<>();
    for (TimeSeries overTime : timeSeries) {
      Integer row = numbers.get(StepSummary.Key.of(overTime.key()));
      if (row == null && overTime.key().kind() == SeriesKey.Kind.ALL_REQUESTS) {
        row = numbers.get(StepSummary.Key.ALL_REQUESTS); // a single scenario has no such row
      }
      if (row != null && !overTime.key().warmUp()) {
        boolean isJudged = overTime.key().outcome() == IterationOutcome.SUCCEEDED;
        List<Block> blocks = new ArrayList<>();
        for (TimeSeries.Point block : overTime.points()) {
          blocks.add(
              new Block(
                  places.getOrDefault(block.fromSecond(), 0),
                  block.count(),
                  buckets(block.response(), isJudged),
                  buckets(block.service(), isJudged)));
        }
        all.add(
            new Unpacked(row, overTime.key().hasResponseTimes(), overTime.key().outcome(), blocks));
      }
    }
    return all;
  }

  private static Buckets buckets(Distribution times, boolean isJudged) {
    return isJudged ? Buckets.of(times, BucketScale.FINE) : Buckets.NONE;
  }

  private static String pack(Unpacked series, int joined) {
    NavigableMap<Integer, Block> blocks = new TreeMap<>();
    for (Block block : series.blocks()) {
      blocks.merge(block.place() / joined, block, Block::join);
    }
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    int before = 0;
    for (Map.Entry<Integer, Block> entry : blocks.entrySet()) {
      Buckets.writeNumber(bytes, entry.getKey() - before);
      before = entry.getKey();
      Block block = entry.getValue();
      if (series.outcome() != IterationOutcome.SUCCEEDED) {
        Buckets.writeNumber(bytes, block.count());
        continue;
      }
      if (series.hasResponseTimes()) {
        block.response().write(bytes);
      }
      block.service().write(bytes);
    }
    return Base64.getEncoder().encodeToString(bytes.toByteArray());
  }

  private static List<Piece> join(List<Piece> grid, int joined) {
    List<Piece> pieces = new ArrayList<>();
    for (int i = 0; i < grid.size(); i += joined) {
      Piece last = grid.get(Math.min(i + joined, grid.size()) - 1);
      pieces.add(new Piece(grid.get(i).fromSecond(), last.toSecond()));
    }
    return pieces;
  }
}
