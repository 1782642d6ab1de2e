package io.orcastrike.probes.internal.prometheus;

import static java.util.Comparator.comparingDouble;

import io.orcastrike.probes.internal.prometheus.Counter.Increase;
import io.orcastrike.result.TargetMetric;
import io.orcastrike.result.TargetMetric.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The rate of one counter, or of the sum of several.
 *
 * <p>Each counter contributes its average between the pages that have it, so a period is held back
 * while a counter is missing. If a counter is new, has dropped, or its process may have restarted,
 * two pages cannot tell how much it grew. The page after them decides: of the possible increases,
 * the one closest to the following rate counts, unless it is evidently a total from earlier times.
 *
 * <p>Not safe for use by many threads.
 */
final class Rate {
  /** Any increase up to this is credible, such as a first burst of errors. */
  private static final double CREDIBLE_AMOUNT = 1_000;

  /** A larger one is credible at up to this multiple of the following rate. */
  private static final double CREDIBLE_FACTOR = 3;

  /** Beyond this many counters, those that the page lacks are forgotten. */
  private static final int MAX_COUNTERS = 10_000;

  /**
   * The time between two pages.
   *
   * @param restart the last time at which the target's counters may have been reset
   * @param patience how long a missing counter is waited for
   */
  record Step(Instant from, Instant to, Instant restart, Duration patience) {}

  /** Takes the rate per second of each period. */
  interface Output {
    void accept(TargetMetric metric, Instant from, Instant to, double rate);
  }

  private static final class Period {
    final Instant from;
    final Instant to;
    double rate = Double.NaN;

    Period(Instant from, Instant to) {
      this.from = from;
      this.to = to;
    }

    boolean endsBy(Instant time) {
      return !to.isAfter(time);
    }

    void add(double part) {
      rate = Double.isNaN(rate) ? part : rate + part;
    }
  }

  private final TargetMetric metric;
  private final Output output;
  private final Consumer<Increase> rejected;
  private final Map<String, Counter> counters = new HashMap<>();
  private final Deque<Period> held = new ArrayDeque<>();

  /** The possible increases of the counters that wait for the next page. */
  private final Map<String, List<Increase>> undecided = new HashMap<>();

  Rate(TargetMetric metric, Output output, Consumer<Increase> rejected) {
    this.metric = metric;
    this.output = output;
    this.rejected = rejected;
  }

  /** Notes that the pages of a period lacked it. That counts as 0 if it then starts from zero. */
  void absent(Instant from, Instant to) {
    held.add(new Period(from, to));
  }

  /** Takes values that have no relation to earlier ones. */
  void begin(Map<String, Double> values, Instant time) {
    values.forEach((name, value) -> counters.put(name, new Counter(value, time, null)));
  }

  /**
   * Takes the next page.
   *
   * @param values by counter; null if the page has none, and empty if it tells that there are none
   */
  void add(@Nullable Map<String, Double> values, Step step) {
    held.add(new Period(step.from(), step.to()));
    Map<String, List<Increase>> earlier = new HashMap<>(undecided);
    undecided.clear();
    Map<String, Double> rates = new HashMap<>();
    if (values != null && values.isEmpty()) {
      held.getLast().add(0);
    } else if (values != null) {
      values.forEach((name, value) -> rates.put(name, count(name, value, step)));
    }
    earlier.forEach((name, possible) -> decide(possible, rates.getOrDefault(name, 0.0)));
    if (counters.size() > MAX_COUNTERS) {
      counters.values().removeIf(counter -> counter.time().isBefore(step.to()));
    }
    Instant complete =
        counters.values().stream().map(Counter::time).min(Instant::compareTo).orElse(step.to());
    Instant overdue = step.to().minus(step.patience());
    release(undecided.isEmpty() ? latest(complete, overdue) : overdue);
  }

  /** Records what is held back, and forgets the counters. */
  void end() {
    undecided.values().forEach(possible -> decide(possible, 0));
    undecided.clear();
    counters.clear();
    release(Instant.MAX);
  }

  /** Returns the counter's lowest possible rate. */
  private double count(String name, double value, Step step) {
    Instant now = step.to();
    Counter last = counters.get(name);
    counters.put(name, last == null ? new Counter(value, now, null) : last.next(value, now));
    if (last == null) {
      undecided.put(name, List.of(new Increase(value, step.from(), now)));
      return 0;
    }
    List<Increase> possible = last.increasesTo(value, now);
    boolean mayBeReset = value < last.value() || last.time().isBefore(step.restart());
    if (mayBeReset) {
      boolean isRecent = last.time().isAfter(step.from().minus(step.patience()));
      Instant zero = latest(isRecent ? last.time() : step.from(), step.restart());
      possible.add(new Increase(value, zero, now));
    }
    if (mayBeReset || possible.size() > 1) {
      undecided.put(name, possible);
    } else {
      spread(possible.getFirst());
    }
    return possible.stream().mapToDouble(Increase::rate).min().orElseThrow();
  }

  private void decide(List<Increase> possible, double followingRate) {
    Increase closest =
        Collections.min(possible, comparingDouble(each -> Math.abs(each.rate() - followingRate)));
    if (closest.amount() <= CREDIBLE_AMOUNT || closest.rate() <= CREDIBLE_FACTOR * followingRate) {
      held.stream().filter(period -> period.endsBy(closest.from())).forEach(idle -> idle.add(0));
      spread(closest);
    } else {
      rejected.accept(closest);
      held.removeIf(period -> period.endsBy(closest.to()) && Double.isNaN(period.rate));
    }
  }

  /** Adds an increase to the periods that it overlaps. */
  private void spread(Increase increase) {
    for (Period period : held) {
      if (period.endsBy(increase.to()) && !period.endsBy(increase.from())) {
        Duration overlap = Duration.between(latest(period.from, increase.from()), period.to);
        double length = (double) Duration.between(period.from, period.to).toNanos();
        period.add(increase.rate() * ((double) overlap.toNanos() / length));
      }
    }
  }

  private void release(Instant until) {
    while (!held.isEmpty() && held.element().endsBy(until)) {
      Period period = held.remove();
      if (!Double.isNaN(period.rate)) {
        double value = metric.kind() == Kind.PAUSED ? Math.min(1, period.rate) : period.rate;
        output.accept(metric, period.from, period.to, value);
      }
    }
  }

  private static Instant latest(Instant one, Instant other) {
    return one.isAfter(other) ? one : other;
  }
}
