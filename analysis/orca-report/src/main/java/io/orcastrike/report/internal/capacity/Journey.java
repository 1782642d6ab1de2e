package io.orcastrike.report.internal.capacity;

import io.orcastrike.api.internal.Durations;
import io.orcastrike.core.internal.load.Grace;
import io.orcastrike.result.Interval;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Stats;
import io.orcastrike.result.internal.StatsData;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What a search has learned about the iterations of a test.
 *
 * <p>Immutable.
 *
 * @param length how long the load takes to build up, in whole seconds; zero if that is negligible
 *     or not known yet
 * @param requests how many an iteration makes on average; at least 1
 * @param isCutOff whether iterations were interrupted, so that the length is only a lower bound
 */
public record Journey(Duration length, double requests, boolean isCutOff) {
  /** What is assumed until a run shows otherwise. */
  public static final Journey BRIEF = new Journey(Duration.ZERO, 1);

  /**
   * The share of a scenario's visitors that may stay longer, so that one straggler does not count.
   */
  private static final double STRAGGLERS = 0.01;

  /** A load that builds up within this share of the measured time needs no time to do so. */
  private static final double NEGLIGIBLE = 0.1;

  /** Creates a journey that was seen to its end. */
  public Journey(Duration length, double requests) {
    this(length, requests, false);
  }

  /**
   * Measures how long users think in an iteration of their longest scenario. A slow target does not
   * distort that, but iterations that fail early shorten it. Paced users take at least their
   * pacing.
   *
   * @param between the mean pause between iterations, before the run scales it
   */
  public static Journey ofUsers(
      RunReport report, Set<String> scenarios, Duration pacing, Duration between) {
    Optional<Stats> longest =
        iterations(report, scenarios).stream()
            .max(Comparator.comparingDouble(Journey::pausedSeconds));
    double paused =
        longest.map(Journey::pausedSeconds).orElse(0.0)
            + Durations.seconds(between) * report.info().pauseScale();
    double seconds = Math.max(paused, pacing.toMillis() / 1e3);
    return isNegligible(seconds, report)
        ? BRIEF
        : new Journey(
            Duration.ofSeconds(Math.round(seconds)),
            1,
            longest.filter(each -> each.interrupted() > each.succeeded()).isPresent());
  }

  /** Returns the iterations of each scenario that had any, including the warm-up. */
  private static List<Stats> iterations(RunReport report, Set<String> scenarios) {
    return scenarios.stream()
        .map(name -> whole(report, name).iterations())
        .filter(each -> each.count() > 0)
        .toList();
  }

  private static Stats whole(RunReport report, String scenario) {
    return StatsData.run(
            List.of(report.warmUp().scenario(scenario), report.measured().scenario(scenario)))
        .scenario(scenario);
  }

  private static double pausedSeconds(Stats iterations) {
    return iterations.paused().toMillis() / 1e3 / iterations.count();
  }

  private static boolean isNegligible(double seconds, RunReport report) {
    return seconds < Math.max(1, NEGLIGIBLE * Durations.seconds(report.rates().loadTime()));
  }

  /**
   * Measures the journeys of a run that let its visitors finish. The load takes as long to build up
   * as it takes to die away, whatever the distribution of their lengths.
   *
   * @param scenarios those whose rate is searched
   */
  public static Journey of(RunReport report, Set<String> scenarios) {
    List<Stats> iterations = iterations(report, scenarios);
    double seconds = iterations.stream().mapToDouble(each -> seconds(report, each)).max().orElse(0);
    double requests = scenarios.stream().mapToLong(name -> whole(report, name).count()).sum();
    // Connections that are held are cut off as well, but as soon as the load ends.
    long end = report.timeline().stream().mapToLong(Interval::toSecond).max().orElse(0);
    boolean isCutOff =
        Duration.ofSeconds(end).minus(report.info().planned()).toNanos() > Grace.JOURNEY / 2
            && iterations.stream().anyMatch(each -> each.interrupted() > STRAGGLERS * each.count());
    return new Journey(
        Duration.ofSeconds((long) Math.ceil(seconds)),
        Math.max(1, requests / Math.max(1, iterations.stream().mapToLong(Stats::count).sum())),
        isCutOff);
  }

  private static double seconds(RunReport report, Stats iterations) {
    double end = report.info().planned().toMillis() / 1e3;
    double micros = iterations.timesMicros().sum() + iterations.failureTimesMicros().sum();
    double mean = micros / 1e6 / iterations.count() + pausedSeconds(iterations);
    long later = 0;
    for (Stats.Point point : iterations.points().reversed()) {
      later += point.succeeded() + point.failed();
      if (later > STRAGGLERS * iterations.count()) {
        // The last visitor of a rare scenario may have arrived long before the end.
        return isNegligible(point.fromSecond() - end, report)
            ? 0
            : Math.max(point.toSecond() - end, mean);
      }
    }
    return 0;
  }
}
