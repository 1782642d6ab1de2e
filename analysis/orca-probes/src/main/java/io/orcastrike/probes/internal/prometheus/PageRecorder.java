package io.orcastrike.probes.internal.prometheus;

import io.orcastrike.result.TargetMetric;
import io.orcastrike.spi.Probe.Recorder;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Records the series on the successive pages of one target. It has no threads and no clock.
 *
 * <p>Not safe for use by many threads.
 */
final class PageRecorder {
  private final String source;
  private final Recorder recorder;
  private final Duration interval;
  private final List<SeriesSelector> selectors = new ArrayList<>();
  private final List<SeriesSelector> unseen;

  /** The names of the well-known metrics, and of those that a selector asks for. */
  private final Set<String> wanted = new HashSet<>(Readings.KNOWN);

  private final Rates rates;
  private final Rates costs;

  /** The counters of earlier pages, in case a page lacks their type. */
  private final Set<String> counters = new HashSet<>();

  /** Null after a failed scrape. */
  private @Nullable Instant previous;

  private boolean sawSeries;

  /** Creates a recorder for the well-known series, those of the thresholds, and the named ones. */
  PageRecorder(String source, List<SeriesSelector> named, Recorder recorder, Duration interval) {
    this.source = source;
    this.recorder = recorder;
    this.interval = interval;
    recorder.required().forEach(this::require);
    selectors.addAll(named);
    Readings.COSTS.values().forEach(selector -> wanted.add(selector.metric()));
    selectors.forEach(selector -> wanted.add(selector.metric()));
    unseen = new ArrayList<>(named);
    rates = new Rates(recorder, recorder::set, interval);
    costs = new Rates(recorder, this::count, interval);
  }

  private void count(TargetMetric cost, Instant from, Instant to, double rate) {
    double seconds = Duration.between(from, to).toNanos() / 1e9;
    recorder.count(source, cost.name(), from, to, rate * seconds);
  }

  private void require(String name) {
    try {
      selectors.add(SeriesSelector.of(name));
    } catch (IllegalArgumentException _) {
      // It may be another probe's. If not, the threshold reports that it has no data.
    }
  }

  /** Tells whether to read a metric from a page. */
  boolean isWanted(String metric) {
    return wanted.contains(metric) || QueueNames.isRelevant(metric);
  }

  void add(Scrape scrape) {
    MetricsPage page = scrape.page();
    for (String metric : page.leftOut()) {
      recorder.warn("the page has too many series or labels, so " + metric + " is left out");
    }
    page.assumeCounters(counters);
    page.counters().stream().filter(wanted::contains).forEach(counters::add);
    Readings readings = Readings.of(source, page, selectors);
    Instant to = scrape.time();
    Instant from = previous == null ? to.minus(interval) : previous;
    readings.gauges().forEach((metric, value) -> recorder.set(metric, from, to, value));
    rates.add(new Rates.Sample(to, scrape.latency(), readings.startTime(), readings.counters()));
    costs.add(new Rates.Sample(to, scrape.latency(), readings.startTime(), readings.costs()));
    unseen.removeIf(selector -> !page.series(selector).isEmpty());
    sawSeries |=
        !readings.gauges().isEmpty()
            || !readings.counters().isEmpty()
            || !readings.costs().isEmpty();
    previous = to;
  }

  /** Notes a failed scrape. A counter remembers what happened meanwhile, but a gauge does not. */
  void missed() {
    previous = null;
  }

  /** Notes that the counters on the next page may not continue those on the last. */
  void interrupt() {
    rates.interrupt();
    costs.interrupt();
  }

  /** Records what is held back, and warns of series that no page had. */
  void end() {
    rates.end();
    costs.end();
    if (!unseen.isEmpty()) {
      List<String> names = unseen.stream().map(SeriesSelector::text).toList();
      recorder.warn(
          "the page has no series %s; compare the names and labels with the page"
              .formatted(String.join(", ", names)));
    } else if (!sawSeries) {
      recorder.warn(
          "the page has none of the well-known series; name others with --metrics-series"
              + " (in code: series)");
    }
  }
}
