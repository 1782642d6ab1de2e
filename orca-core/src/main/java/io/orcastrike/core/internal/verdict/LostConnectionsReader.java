package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.core.internal.load.RunPlan;
import io.orcastrike.core.internal.metrics.MetricsAggregator;
import io.orcastrike.result.ConnectionResult;
import io.orcastrike.result.SeriesKey;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads the share of sockets and streams that were lost. Many healthy ones must not hide the loss
 * of all of another kind, so the worst group counts.
 */
final class LostConnectionsReader implements MetricReader {
  /** Servers drop clients that miss a heartbeat, and hardly any expects more than one a second. */
  private static final long FROZEN_MICROS = 1_000_000;

  private final Predicate<String> scenarios;

  /** The losses that were noticed just after a drone was frozen. */
  private long excused;

  private record Group(List<ConnectionResult> parts) {
    long opened() {
      return parts.stream().mapToLong(ConnectionResult::opened).sum();
    }

    long lost() {
      return parts.stream().mapToLong(ConnectionResult::lost).sum();
    }

    double share() {
      return (double) lost() / Math.max(1, opened());
    }

    Group where(Predicate<ConnectionResult> selected) {
      return new Group(parts.stream().filter(selected).toList());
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

  LostConnectionsReader(Predicate<String> scenarios) {
    this.scenarios = scenarios;
  }

  /** Returns the run so far, since a connection is not lost in the second in which it is opened. */
  @Override
  public Sample sample(RunPlan plan, GeneratorLag lag, Optional<Breaches> breaches) {
    long lost = selected(lag.second().counts()).lost();
    if (lost > 0 && lag.frozen() >= FROZEN_MICROS) {
      excused += lost;
    }
    return sampleOf(lag.second().whole());
  }

  @Override
  public Sample whole(Sample seconds, Measurements run) {
    return sampleOf(run.whole());
  }

  private Sample sampleOf(MetricsAggregator counts) {
    Group worst = worst(counts);
    Sample sample = Sample.of(worst.lost(), worst.opened());
    sample.excused = (double) Math.min(excused, worst.lost());
    return sample;
  }

  private Group selected(MetricsAggregator counts) {
    return new Group(counts.connections()).where(each -> scenarios.test(each.scenario()));
  }

  private Group worst(MetricsAggregator counts) {
    Group all = selected(counts);
    Stream<Group> singles = all.parts.stream().map(each -> new Group(List.of(each)));
    Stream<Group> protocols =
        all.parts.stream()
            .map(ConnectionResult::protocol)
            .distinct()
            .map(protocol -> all.where(each -> each.protocol().equals(protocol)));
    return Stream.concat(singles, protocols)
        .filter(
            group -> group.lost() >= ThresholdTracker.MIN_BEYOND && group.share() >= all.share())
        .max(Comparator.comparingDouble(Group::share))
        .orElse(all);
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
