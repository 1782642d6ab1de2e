package io.orcastrike.core.internal.probe;

import io.orcastrike.api.Selector;
import io.orcastrike.core.internal.probe.ProbeBatch.Definition;
import io.orcastrike.core.internal.probe.ProbeBatch.Sample;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.Fault;
import io.orcastrike.result.Interval;
import io.orcastrike.result.TargetSeries;
import io.orcastrike.result.TargetSeries.Point;
import io.orcastrike.spi.LoadSlot;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The probes' series beside the load, second by second. Beyond two hours, neighbours are merged, so
 * that a run of any length fits in memory.
 *
 * <p>Used by one thread at a time.
 */
public final class TargetHistory {
  private static final int MAX_SLOTS = 7_200;
  private static final int MAX_POINTS = 300;
  private static final int DIGITS = 10;
  private static final int MAX_DECIMALS = 300;
  private static final int MAX_RECENT = 120;

  private final List<LoadSlotData> load = new ArrayList<>();
  private final Map<Integer, Slots> series = new TreeMap<>();

  /**
   * The series that thresholds check, without the warm-up. They are kept separately, because a
   * merged slot could mix warm-up and measured seconds.
   */
  private final Map<Integer, Slots> measured = new TreeMap<>();

  private final Set<String> checked;
  private final int measuredFrom;

  /** By source, the first second for which anything was recorded. */
  private final Map<String, Integer> firstValues = new TreeMap<>();

  /** By source, the last second for which a value was set. */
  private final Map<String, Integer> lastValues = new TreeMap<>();

  /** The seconds of the run so far. */
  private int end;

  private int lastStart;
  private List<ProbeTotals.Instance> instances = List.of();
  private Map<String, List<Fault>> partialCosts = Map.of();

  /** The seconds in a slot, a power of two. */
  private int grain = 1;

  /**
   * Creates an empty history.
   *
   * @param checked the names of the metrics that thresholds check
   * @param measuredFrom the first second after the warm-up
   */
  public TargetHistory(Set<String> checked, int measuredFrom) {
    this.checked = checked;
    this.measuredFrom = measuredFrom;
  }

  /**
   * Adds a second of the run. Call once for each, in order.
   *
   * @param micros the times of the requests that ended in it, whatever their outcome
   * @param triggerMicros how much of that counts twice, for a wait and for its trigger
   * @param parts the times of some scenarios and steps
   */
  public void add(
      Interval second, Distribution micros, long triggerMicros, Map<Selector, Distribution> parts) {
    end = second.toSecond();
    if (second.startedIterations() > 0) {
      lastStart = second.fromSecond();
    }
    append(LoadSlotData.of(second, micros, triggerMicros, parts));
    if (load.size() > MAX_SLOTS) {
      List<LoadSlotData> finer = List.copyOf(load);
      load.clear();
      grain *= 2;
      finer.forEach(this::append);
      series.values().forEach(Slots::halve);
      measured.values().forEach(Slots::halve);
    }
  }

  private void append(LoadSlotData next) {
    load.add(next.fromSecond() % grain == 0 ? next : load.removeLast().join(next));
  }

  /** Adds what the probes have recorded. */
  public void add(ProbeBatch batch) {
    for (Definition each : batch.definitions()) {
      series.computeIfAbsent(each.series(), _ -> new Slots(each)).definition = each;
      if (checked.stream().anyMatch(each.metric()::isNamed)) {
        measured.computeIfAbsent(each.series(), _ -> new Slots(each)).definition = each;
      }
    }
    for (Sample sample : batch.samples()) {
      Slots slots = series.get(sample.series());
      if (slots != null) {
        Slots ofThreshold = measured.get(sample.series());
        for (int second = sample.fromSecond(); second < sample.toSecond(); second++) {
          slots.add(second, sample);
          if (ofThreshold != null && second >= measuredFrom) {
            ofThreshold.add(second, sample);
          }
        }
        String source = slots.definition.metric().source();
        firstValues.merge(source, sample.fromSecond(), Math::min);
        if (!slots.definition.isSum()) {
          lastValues.merge(source, sample.toSecond() - 1, Math::max);
        }
      }
    }
  }

  /** Adds what the probes hand over at the end. */
  public void add(ProbeTotals totals) {
    instances = totals.instances();
    partialCosts = totals.partialCosts();
  }

  /** Returns the faults of probes that make a cost unknown. */
  public List<Fault> faultsOf(String cost) {
    return partialCosts.getOrDefault(cost, List.of());
  }

  /** Returns what the probes were asked to watch; nothing until they have stopped. */
  public List<ProbeTotals.Instance> instances() {
    return instances;
  }

  /** Tells whether a probe has recorded anything yet. */
  public boolean hasSeries() {
    return !series.isEmpty();
  }

  /** Returns the seconds of the run so far. */
  public int seconds() {
    return end;
  }

  /** Returns the load from a second on, at full resolution. */
  public List<LoadSlot> load(int fromSecond) {
    return List.copyOf(load.stream().filter(each -> each.fromSecond() >= fromSecond).toList());
  }

  /** Returns the last second so far in which an iteration started. */
  int lastStart() {
    return lastStart;
  }

  /** Returns how many iterations were running when a second's slot began. */
  long running(int second) {
    return load.stream()
        .takeWhile(slot -> slot.toSecond() <= second)
        .mapToLong(slot -> slot.started() - slot.ended())
        .sum();
  }

  /** Returns the mean of the iterations that started and that ended between two times. */
  double iterations(double from, double to) {
    double sum = 0;
    for (int at = (int) (from / grain); at < load.size() && load.get(at).fromSecond() < to; at++) {
      LoadSlotData slot = load.get(at);
      double overlap = Math.min(to, slot.toSecond()) - Math.max(from, slot.fromSecond());
      sum += (slot.started() + slot.ended()) / 2.0 * Math.max(0, overlap) / slot.seconds();
    }
    return sum;
  }

  /** Returns all series from a second on, at full resolution. */
  public List<TargetSeries> series(int fromSecond) {
    return series(series.values().stream(), Math.ceilDiv(Math.max(0, fromSecond), grain), 1);
  }

  /** Returns the measured values of a checked metric, from the slot that holds a second on. */
  public List<TargetSeries> measured(String name, int fromSecond) {
    Stream<Slots> named =
        measured.values().stream().filter(each -> each.definition.metric().isNamed(name));
    return series(named, fromSecond / grain, 1);
  }

  /** Returns all series, with at most 300 points each. */
  public List<TargetSeries> thinned() {
    return series(series.values().stream(), 0, Math.max(1, Math.ceilDiv(slots(), MAX_POINTS)));
  }

  private static List<TargetSeries> series(Stream<Slots> selected, int from, int width) {
    return selected
        .map(each -> new TargetSeries(each.definition.metric(), each.points(from, width)))
        .filter(each -> !each.points().isEmpty())
        .toList();
  }

  private int slots() {
    return Math.ceilDiv(end, grain);
  }

  /** The values of one series. */
  private final class Slots {
    Definition definition;
    private double[] sums = {};
    private double[] seconds = {};

    /** The highest value that was set; of a sum, the highest second. */
    private double[] peaks = {};

    /** The latest seconds of a sum, whose parts arrive in several batches. */
    private final NavigableMap<Integer, Double> recent = new TreeMap<>();

    Slots(Definition definition) {
      this.definition = definition;
    }

    void add(int second, Sample sample) {
      int slot = second / grain;
      if (slot >= sums.length) {
        int length = slot + MAX_POINTS;
        sums = Arrays.copyOf(sums, length);
        seconds = Arrays.copyOf(seconds, length);
        peaks = Arrays.copyOf(peaks, length);
      }
      double value = definition.isSum() ? addToRecent(second, sample.sum()) : sample.peak();
      boolean isFirst = seconds[slot] == 0;
      sums[slot] += sample.sum();
      seconds[slot] += sample.seconds();
      if (grain == 1 && definition.isSum()) {
        peaks[slot] = sums[slot];
      } else {
        peaks[slot] = isFirst ? value : Math.max(peaks[slot], value);
      }
    }

    private double addToRecent(int second, double part) {
      double sum = recent.merge(second, part, Double::sum);
      if (recent.size() > MAX_RECENT) {
        recent.pollFirstEntry();
      }
      return sum;
    }

    void halve() {
      for (int slot = 0; slot < sums.length; slot++) {
        Range pair = new Range(2 * slot, 2 * slot + 2);
        sums[slot] = pair.sum;
        seconds[slot] = pair.covered;
        peaks[slot] = pair.covered > 0 ? pair.peak : 0;
      }
    }

    /** Returns the first slot with data. A sum has no data before its source first answered. */
    private int startSlot() {
      String source = definition.metric().source();
      return lastValues.containsKey(source) ? firstValues.getOrDefault(source, 0) / grain : 0;
    }

    /**
     * Returns the slot after the last one with data. A sum has no data after its source last
     * answered.
     */
    private int endSlot() {
      int heard = lastValues.getOrDefault(definition.metric().source(), end);
      return definition.isSum() ? Math.ceilDiv(Math.min(end, heard + 1), grain) : slots();
    }

    List<Point> points(int from, int width) {
      List<Point> points = new ArrayList<>();
      int until = endSlot();
      for (int slot = Math.max(from, startSlot() / width * width); slot < until; slot += width) {
        Range range = new Range(slot, Math.min(until, slot + width));
        int first = slot * grain;
        int last = Math.min(end, Math.min(until, slot + width) * grain);
        if (definition.isSum() || range.covered > 0) {
          double mean = range.sum / (definition.isSum() ? last - first : range.covered);
          points.add(new Point(first, last, rounded(mean), rounded(Math.max(mean, range.peak))));
        }
      }
      return points;
    }

    /** The total of consecutive slots. */
    private final class Range {
      double sum;
      double covered;
      double peak = Double.NEGATIVE_INFINITY;

      Range(int from, int to) {
        for (int slot = from; slot < Math.min(to, sums.length); slot++) {
          if (seconds[slot] > 0) {
            sum += sums[slot];
            covered += seconds[slot];
            peak = Math.max(peak, peaks[slot]);
          }
        }
      }
    }
  }

  /** Removes the error of weighting, so that a constant 5 does not pass as less than 5. */
  private static double rounded(double value) {
    if (!Double.isFinite(value)) {
      return Math.copySign(Double.MAX_VALUE, value);
    }
    double decimals = DIGITS - Math.ceil(Math.log10(Math.abs(value)));
    double scale = Math.pow(10, Math.clamp(decimals, 0, MAX_DECIMALS));
    return Math.rint(value * scale) / scale;
  }
}
