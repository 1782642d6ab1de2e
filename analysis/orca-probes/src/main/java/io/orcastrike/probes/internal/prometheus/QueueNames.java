package io.orcastrike.probes.internal.prometheus;

import io.orcastrike.result.Finding;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds queues on a metrics page by general words in their names, whatever their library. A gauge
 * such as {@code vertx_pool_queue_pending} is a number of waiting calls. By Little's law, so is the
 * rate of a timer's sum, such as {@code pool_acquire_seconds_sum}.
 */
final class QueueNames {
  private static final Pattern QUEUE = Pattern.compile("_(pending|queue|a?wait|backlog|acquire_)");
  private static final Pattern IN_USE =
      Pattern.compile("_(active|in_?use|acquired|busy|leased|checkedout)");
  private static final Pattern CALLS = Pattern.compile("_(client|commands?)_");
  private static final Pattern SIZE = Pattern.compile("_max(_|$)");

  /** Words that make a gauge a setting, a time or a statistic, and not a number of calls. */
  private static final Pattern OTHER_UNIT =
      Pattern.compile(
          "_(seconds|milli[a-z]*|ms|ns|time|duration|bytes|ratio|rate|avg|max|min|remaining|capacity|limit)(_|$)");

  private static final Pattern CUMULATIVE = Pattern.compile("_(total|sum|bucket|created)$");

  private static final String TIMER = "_seconds_sum";

  /** The labels that may name a queue, the best first. */
  private static final List<String> NAMES =
      List.of("pool", "pool_name", "name", "datasource", "httpclient", "remote", "pool_type");

  private QueueNames() {}

  /** Tells whether a metric may be a queue, or say more about one. */
  static boolean isRelevant(String metric) {
    // Most lines of a page are buckets, so those are ruled out without a pattern.
    return !metric.endsWith("_bucket")
        && (isGauge(metric)
            || isTimer(metric)
            || mayBeCalls(metric)
            || countsUsers(metric)
            || isSize(metric));
  }

  static boolean isGauge(String metric) {
    return QUEUE.matcher(metric).find() && isNumber(metric);
  }

  static boolean isTimer(String metric) {
    return metric.endsWith(TIMER) && QUEUE.matcher(metric).find();
  }

  /**
   * Tells whether a series is the time of a client's calls that have ended. An application has
   * commands of its own, so a command counts only if a label names its server.
   */
  static boolean isCalls(SeriesName series) {
    return mayBeCalls(series.metric())
        && (series.metric().contains("_client_")
            || series.labels().keySet().stream()
                .anyMatch(label -> label.matches("remote.*|server.*")));
  }

  private static boolean mayBeCalls(String metric) {
    return metric.endsWith(TIMER)
        && CALLS.matcher(metric).find()
        && !metric.contains("_active")
        && !isTimer(metric);
  }

  static boolean countsUsers(String metric) {
    return IN_USE.matcher(metric).find() && isNumber(metric);
  }

  static boolean isSize(String metric) {
    Matcher max = SIZE.matcher(metric);
    return max.find() && isNumber(max.replaceFirst("_")) && !QUEUE.matcher(metric).find();
  }

  private static boolean isNumber(String metric) {
    return !OTHER_UNIT.matcher(metric).find() && !CUMULATIVE.matcher(metric).find();
  }

  /** Returns the start of a queue's name, which the other metrics of its pool share. */
  static String family(String metric) {
    return QUEUE.split(metric, 2)[0] + "_";
  }

  /** Returns the name of a queue's pool: one of its labels, or else its family. */
  static String pool(SeriesName queue) {
    return NAMES.stream()
        .map(queue::label)
        .map(SeriesName::shown)
        .filter(name -> !name.isEmpty())
        .findFirst()
        .orElse(QUEUE.split(queue.metric(), 2)[0]);
  }

  static Finding.Kind cause(SeriesName queue) {
    if (queue.metric().contains("connection") || !queue.label("datasource").isEmpty()) {
      return Finding.Kind.CONNECTION_POOL;
    }
    return queue.metric().matches(".*(executor|thread_?pool).*")
        ? Finding.Kind.THREAD_POOL
        : Finding.Kind.QUEUE;
  }
}
