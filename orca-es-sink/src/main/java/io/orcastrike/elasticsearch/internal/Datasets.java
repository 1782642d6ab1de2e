package io.orcastrike.elasticsearch.internal;

/**
 * The names of the kinds of documents: {@code data_stream.dataset}, the middle of a data stream's
 * name.
 */
public final class Datasets {
  /** Metrics, per interval, drone and series: counts and distributions. */
  public static final String SERIES = "orca.series";

  /** Metrics, per interval: rates, users, requests, iterations and times of the whole swarm. */
  public static final String SWARM = "orca.swarm";

  /** Metrics, per interval and drone: the drone's health. */
  public static final String DRONE = "orca.drone";

  /** Metrics, per point and series of the system under test; written at the end of a run. */
  public static final String TARGET = "orca.target";

  /**
   * Metrics, at the end of a run: its verdict, scenarios, series, connections, thresholds and
   * findings.
   */
  public static final String SUMMARY = "orca.summary";

  /** Logs: what happened, and errors. */
  public static final String EVENT = "orca.event";

  /** {@link Fields#SUMMARY_KIND} of the run's totals, before it has an outcome. */
  public static final String SUMMARY_OF_LOAD = "load";

  /** {@link Fields#SUMMARY_KIND} of the run's totals with its outcome. */
  public static final String SUMMARY_OF_RUN = "run";

  /** {@link Fields#SUMMARY_KIND} of all measured requests of a scenario. */
  public static final String SUMMARY_OF_SCENARIO = "scenario";

  /** {@link Fields#SUMMARY_KIND} of a series over the whole run. */
  public static final String SUMMARY_OF_SERIES = "series";

  /** {@link Fields#SUMMARY_KIND} of a scenario's sockets or streams of one protocol. */
  public static final String SUMMARY_OF_CONNECTIONS = "connections";

  /** {@link Fields#SUMMARY_KIND} of a threshold. */
  public static final String SUMMARY_OF_THRESHOLD = "threshold";

  /** {@link Fields#SUMMARY_KIND} of a finding. */
  public static final String SUMMARY_OF_FINDING = "finding";

  /**
   * {@link Fields#ACTION} of an error that appears for the first time in a run; not counted yet.
   */
  public static final String EVENT_OF_ERROR = "error";

  /** {@link Fields#ACTION} of an error at the end of a run, with its total count. */
  public static final String EVENT_OF_ERROR_TOTAL = "error-total";

  private Datasets() {}
}
