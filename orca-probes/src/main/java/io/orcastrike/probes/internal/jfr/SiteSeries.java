package io.orcastrike.probes.internal.jfr;

import io.orcastrike.result.TargetMetric;
import io.orcastrike.spi.Probe.Recorder;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Gives a series to each site that matters. A site's time is held back until enough has added up
 * within a few seconds. Each new series raises that bar, so that noise cannot use up the series
 * that a later fault needs. For a site that a threshold names, the bar does not rise.
 *
 * <p>Not safe for use by many threads.
 */
final class SiteSeries {
  private static final int MAX_SERIES = 90;
  private static final int MAX_REQUIRED_SERIES = 1_000;
  private static final double FIRST_BAR_SECONDS = 0.25;
  private static final double BAR_GROWTH = 1.08;
  private static final Duration WINDOW = Duration.ofSeconds(10);
  private static final int MAX_HELD = 50_000;
  private static final int MAX_DETAILS = 50;

  private final String source;
  private final Recorder recorder;
  private final Map<String, Series> series = new HashMap<>();
  private final Map<String, Candidate> candidates = new HashMap<>();
  private int held;
  private boolean hasWarned;

  private record Span(Site site, Instant from, Instant to, double threads) {
    double seconds() {
      return threads * Duration.between(from, to).toNanos() / 1e9;
    }
  }

  private static final class Candidate {
    final List<Span> spans = new ArrayList<>();
    final Set<Long> threads = new HashSet<>();
    double seconds;
  }

  private record Detail(int rank, String text) {}

  private final class Series {
    private final Map<Detail, Double> details = new HashMap<>();
    private TargetMetric metric;
    private double seconds;

    Series(Site site) {
      metric = metric(site, "");
    }

    void record(Span span) {
      Site site = span.site();
      seconds += span.seconds();
      for (int rank = 0; rank < site.details().size(); rank++) {
        Detail detail = new Detail(rank, site.details().get(rank));
        if (details.size() < MAX_DETAILS || details.containsKey(detail)) {
          details.merge(detail, span.seconds(), Double::sum);
        }
      }
      metric = metric(site, usualDetail());
      recorder.add(metric, span.from(), span.to(), span.threads());
    }

    private String usualDetail() {
      return details.entrySet().stream()
          .filter(detail -> detail.getValue() > seconds * 2 / 3)
          .map(Map.Entry::getKey)
          .min(Comparator.comparingInt(Detail::rank))
          .map(Detail::text)
          .orElse("");
    }
  }

  SiteSeries(String source, Recorder recorder) {
    this.source = source;
    this.recorder = recorder;
  }

  void add(Site site, long threadId, Instant from, Instant to, double threads) {
    Span span = new Span(site, from, to, threads);
    Series known = series.get(site.name());
    if (known != null) {
      known.record(span);
    } else if (held < MAX_HELD || (held < 2 * MAX_HELD && isRequired(site))) {
      hold(span, threadId);
    } else {
      warnOfTooMany();
    }
  }

  private void hold(Span span, long threadId) {
    Site site = span.site();
    Candidate candidate = candidates.computeIfAbsent(site.name(), name -> new Candidate());
    candidate.spans.add(span);
    candidate.threads.add(threadId);
    candidate.seconds += span.seconds();
    held++;
    boolean isRequired = isRequired(site);
    double bar = FIRST_BAR_SECONDS * (isRequired ? 1 : Math.pow(BAR_GROWTH, series.size()));
    if (candidate.threads.size() < site.minThreads() || candidate.seconds < bar) {
      return;
    }
    if (series.size() >= (isRequired ? MAX_REQUIRED_SERIES : MAX_SERIES)) {
      warnOfTooMany();
      return;
    }
    Series admitted = new Series(site);
    series.put(site.name(), admitted);
    candidates.remove(site.name());
    held -= candidate.spans.size();
    candidate.spans.forEach(admitted::record);
  }

  private boolean isRequired(Site site) {
    return recorder.required().stream().anyMatch(metric(site, "")::isNamed);
  }

  private TargetMetric metric(Site site, String detail) {
    return new TargetMetric(source, site.name(), site.kind(), site.description() + detail);
  }

  private void warnOfTooMany() {
    if (!hasWarned) {
      hasWarned = true;
      recorder.warn("threads waited or ran at too many sites; some are left out");
    }
  }

  /** Returns the metrics of the sites that have a series. */
  List<TargetMetric> metrics() {
    return series.values().stream().map(each -> each.metric).toList();
  }

  /** Forgets the sites that have not reached the bar in time. */
  void expire(Instant now) {
    Instant oldest = now.minus(WINDOW);
    candidates.values().removeIf(candidate -> candidate.spans.getFirst().to().isBefore(oldest));
    held = candidates.values().stream().mapToInt(candidate -> candidate.spans.size()).sum();
  }
}
