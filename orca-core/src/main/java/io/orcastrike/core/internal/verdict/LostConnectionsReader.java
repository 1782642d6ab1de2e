package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.Threshold;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.core.internal.load.RunPlan;
import io.orcastrike.core.internal.metrics.MetricsAggregator;
import io.orcastrike.result.ConnectionResult;
import io.orcastrike.result.SeriesKey;
import io.orcastrike.result.ThresholdResult.Origin;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads the share of sockets and streams that were lost. Many healthy ones must not hide the loss
 * of all of another kind, so the worst group counts.
 */
final class LostConnectionsReader implements MetricReader {
  /** Servers drop clients that miss a heartbeat, and hardly any expects more than one a second. */
  private static final long FROZEN_MICROS = 1_000_000;

  private final Threshold threshold;
  private final Origin origin;
  private final Predicate<String> scenarios;

  /** The losses that a drone noticed just after it was frozen. */
  private final Map<Key, Long> excused = new HashMap<>();

  private record Key(String scenario, String protocol) {
    static Key of(ConnectionResult part) {
      return new Key(part.scenario(), part.protocol());
    }
  }

  private record Group(List<ConnectionResult> parts) {
    long opened() {
      return parts.stream().mapToLong(ConnectionResult::opened).sum();
    }

    long lost() {
      return parts.stream().mapToLong(ConnectionResult::lost).sum();
    }

    double share(ToLongFunction<Group> losses) {
      return (double) losses.applyAsLong(this) / Math.max(1, opened());
    }

    Group where(Predicate<ConnectionResult> selected) {
      return new Group(parts.stream().filter(selected).toList());
    }

    /** Returns the part or protocol with the highest share of these losses, or else this group. */
    Group worst(ToLongFunction<Group> losses) {
      Stream<Group> singles = parts.stream().map(each -> new Group(List.of(each)));
      Stream<Group> protocols =
          parts.stream()
              .map(ConnectionResult::protocol)
              .distinct()
              .map(protocol -> where(each -> each.protocol().equals(protocol)));
      return Stream.concat(singles, protocols)
          .filter(group -> losses.applyAsLong(group) >= ThresholdTracker.MIN_BEYOND)
          .filter(group -> group.share(losses) >= share(losses))
          .max(Comparator.comparingDouble(group -> group.share(losses)))
          .orElse(this);
    }

    Optional<String> commonestReason() {
      Map<String, Long> counts = new TreeMap<>();
      parts.stream()
          .flatMap(part -> part.reasons().stream())
          .filter(reason -> reason.lost() && !reason.text().equals(SeriesKey.OTHER))
          .forEach(reason -> counts.merge(reason.text(), reason.count(), Long::sum));
      return counts.entrySet().stream().max(Map.Entry.comparingByValue()).map(Map.Entry::getKey);
    }
  }

  LostConnectionsReader(Threshold threshold, Origin origin, Predicate<String> scenarios) {
    this.threshold = threshold;
    this.origin = origin;
    this.scenarios = scenarios;
  }

  /** Returns the run so far, since a connection is not lost in the second in which it is opened. */
  @Override
  public Sample sample(RunPlan plan, GeneratorLag lag, Optional<Breaches> breaches) {
    lag.lostAfterFreeze(FROZEN_MICROS)
        .forEach(part -> excused.merge(Key.of(part), part.lost(), Long::sum));
    return sampleOf(lag.second().whole());
  }

  @Override
  public Sample whole(Sample seconds, Measurements run) {
    return sampleOf(run.whole());
  }

  private Sample sampleOf(MetricsAggregator counts) {
    Group worst = worst(counts);
    Sample sample = Sample.of(worst.lost(), worst.opened());
    long afterFreeze = worst.lost() - blamed(worst);
    // The remaining losses must not fail the threshold by their share if they are too few to count.
    boolean isInDoubt = afterFreeze > 0 && certainBreach(counts).isEmpty();
    sample.excused = (double) (isInDoubt ? worst.lost() : afterFreeze);
    return sample;
  }

  /** A group with excused losses must not hide another that fails without any doubt. */
  private Group worst(MetricsAggregator counts) {
    return certainBreach(counts).orElseGet(() -> selected(counts).worst(Group::lost));
  }

  /** Returns the worst group that fails the threshold even without its excused losses. */
  private Optional<Group> certainBreach(MetricsAggregator counts) {
    return Optional.of(selected(counts).worst(this::blamed))
        .filter(group -> origin != Origin.DEFAULT || blamed(group) >= ThresholdTracker.MIN_BEYOND)
        .filter(
            group -> !threshold.comparison().passes(group.share(this::blamed), threshold.bound()));
  }

  /** Returns the losses that are not excused. */
  private long blamed(Group group) {
    return group.parts.stream()
        .mapToLong(part -> part.lost() - excused.getOrDefault(Key.of(part), 0L))
        .sum();
  }

  private Group selected(MetricsAggregator counts) {
    return new Group(counts.connections()).where(each -> scenarios.test(each.scenario()));
  }

  /** Assumes that each missing iteration opened one connection. */
  @Override
  public Optional<MetricReading> read(Sample sample, long missing) {
    double all = sample.total + missing;
    return sample.total == 0
        ? Optional.empty()
        : Optional.of(
            new MetricReading(
                sample.count / sample.total,
                (sample.count - sample.excused) / all,
                (sample.count + missing) / all,
                sample.count));
  }

  @Override
  public String explain(Sample whole, Measurements run, boolean passed) {
    if (passed) {
      return "";
    }
    Group worst = worst(run.whole());
    return "lost %s of %s %s connections%s%s"
        .formatted(
            Formats.count(worst.lost()),
            Formats.count(worst.opened()),
            worst.parts.stream()
                .map(ConnectionResult::protocol)
                .distinct()
                .collect(Collectors.joining(" and ")),
            worst.parts.size() == 1
                ? " of " + Selection.name(worst.parts.getFirst().scenario(), "")
                : "",
            worst.commonestReason().map(reason -> ", most often: " + reason).orElse(""));
  }
}
