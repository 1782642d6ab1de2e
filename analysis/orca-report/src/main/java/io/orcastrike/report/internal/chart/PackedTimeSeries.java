package io.orcastrike.report.internal.chart;

import io.orcastrike.report.internal.table.StepRow;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Stats;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The points of a run's rows, packed so that the page can compute percentiles for any part of the
 * run. Neighbouring points are merged if the page would grow too large.
 *
 * @param grid the time spans that have data
 * @param series for each row, its points in Base64. Each has its distance in the grid from the
 *     previous one, its successes, its failures, and the buckets of its times
 */
public record PackedTimeSeries(List<Piece> grid, List<String> series) {
  /** The size budget for a page's time series: a base, an amount per series, and a cap. */
  private static final int CHARACTERS = 80_000;

  private static final int CHARACTERS_EACH = 4_000;
  private static final int MAX_CHARACTERS = 500_000;

  /** A time span in seconds of the run, end exclusive. */
  public record Piece(int fromSecond, int toSecond) {}

  private record Block(int place, long succeeded, long failed, Buckets times) {
    Block join(Block other) {
      return new Block(
          place, succeeded + other.succeeded, failed + other.failed, times.plus(other.times));
    }
  }

  /**
   * Packs the points of rows, the first of which is the run. If that has none, see {@link #whole}.
   */
  public static PackedTimeSeries of(List<StepRow> rows, RunReport report) {
    if (rows.isEmpty() || rows.getFirst().stats().points().isEmpty()) {
      return whole(rows, report.elapsed());
    }
    LateReports late = new LateReports(report);
    return of(
        rows.stream().map(row -> late.join(row.stats().points())).toList(),
        Math.min(MAX_CHARACTERS, CHARACTERS + CHARACTERS_EACH * rows.size()));
  }

  /** Returns a single point for each row, which spans the whole run. */
  public static PackedTimeSeries whole(List<StepRow> rows, Duration elapsed) {
    int end = (int) Math.max(1, Math.ceil(elapsed.toNanos() / 1e9));
    return of(
        rows.stream()
            .map(StepRow::stats)
            .map(
                all ->
                    List.of(
                        new Stats.Point(0, end, all.succeeded(), all.failed(), all.timesMicros())))
            .toList(),
        Integer.MAX_VALUE);
  }

  static PackedTimeSeries of(List<List<Stats.Point>> rows, int maxCharacters) {
    NavigableMap<Integer, Integer> ends = new TreeMap<>();
    rows.stream()
        .flatMap(List::stream)
        .forEach(point -> ends.merge(point.fromSecond(), point.toSecond(), Math::max));
    List<Piece> grid = new ArrayList<>();
    Map<Integer, Integer> places = new HashMap<>();
    ends.forEach(
        (from, to) -> {
          places.put(from, grid.size());
          grid.add(new Piece(from, to));
        });
    List<List<Block>> all = rows.stream().map(points -> blocks(points, places)).toList();
    for (int joined = 1; ; joined *= 2) {
      List<String> packed = new ArrayList<>();
      for (List<Block> blocks : all) {
        packed.add(pack(blocks, joined));
      }
      if (packed.stream().mapToLong(String::length).sum() <= maxCharacters
          || joined >= grid.size()) {
        return new PackedTimeSeries(join(grid, joined), packed);
      }
    }
  }

  private static List<Block> blocks(List<Stats.Point> points, Map<Integer, Integer> places) {
    return points.stream()
        .map(
            point ->
                new Block(
                    places.getOrDefault(point.fromSecond(), 0),
                    point.succeeded(),
                    point.failed(),
                    Buckets.of(point.timesMicros(), BucketScale.FINE)))
        .toList();
  }

  private static String pack(List<Block> series, int joined) {
    NavigableMap<Integer, Block> blocks = new TreeMap<>();
    series.forEach(block -> blocks.merge(block.place() / joined, block, Block::join));
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    int before = 0;
    for (Map.Entry<Integer, Block> entry : blocks.entrySet()) {
      Buckets.writeNumber(bytes, entry.getKey() - before);
      before = entry.getKey();
      Block block = entry.getValue();
      Buckets.writeNumber(bytes, block.succeeded());
      Buckets.writeNumber(bytes, block.failed());
      block.times().write(bytes);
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
