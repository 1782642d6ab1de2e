package io.orcastrike.result.internal.wording;

import io.orcastrike.result.Answer.Line;
import io.orcastrike.result.Finding;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.TargetMetric;
import io.orcastrike.result.internal.period.ExcusedPeriods;
import java.util.List;
import java.util.Optional;

/**
 * What to do about each kind of finding, unless it has its own remedy. The guide to diagnosis says
 * more about some.
 */
public final class Remedies {
  private Remedies() {}

  /** Returns the step against the first of some findings, if there is one. */
  public static Optional<List<Line>> of(List<Finding> findings) {
    return findings.stream().findFirst().map(Remedies::remedy);
  }

  /** Returns the findings that explain the run. That a machine was busy is for Trust to say. */
  public static List<Finding> causes(RunReport report) {
    return report.findings().stream()
        .filter(each -> each.kind() != Finding.Kind.CPU_CONTENTION)
        .filter(each -> each.kind() != Finding.Kind.DATABASE_OUTAGE || !isExcused(each, report))
        .toList();
  }

  /** An outage that was planned, and overcome in time, does not explain why a run failed. */
  private static boolean isExcused(Finding outage, RunReport report) {
    return ThresholdResults.breaches(report).noneMatch(Breach::isRecovery)
        && report.targetSeries().stream()
            .filter(series -> series.metric().equals(outage.metric()))
            .flatMap(series -> series.points().stream())
            .allMatch(it -> ExcusedPeriods.of(report).overlap(it.fromSecond(), it.toSecond()));
  }

  /** The share of a pause or a capacity is no share of the delay. */
  static boolean isSmallPlace(Finding finding) {
    TargetMetric.Kind measured = finding.metric().kind();
    return finding.share() < 0.5
        && measured != TargetMetric.Kind.PAUSED
        && measured != TargetMetric.Kind.SHARE;
  }

  /** Tells whether a run has a cause that leaves no need to look at other places. */
  public static boolean isCertain(RunReport report) {
    return causes(report).stream()
        .limit(1)
        .anyMatch(it -> !isSmallPlace(it) && it.metric().kind() != TargetMetric.Kind.SHARE);
  }

  private static List<Line> remedy(Finding finding) {
    return NextSteps.say(
        finding.label().map(it -> "start with " + it + ": ").orElse("")
            + finding.remedy().orElseGet(() -> of(finding)));
  }

  private static String of(Finding finding) {
    return switch (finding.kind()) {
      case CPU ->
          finding.method().isPresent()
              ? "make it cheaper, for example by caching its result, or add processors"
              : "give the service more CPU, or make its requests cheaper";
      case CPU_CONTENTION -> "move Orca and other programs to another machine";
      case CPU_THROTTLING -> "raise the container's CPU limit";
      case GARBAGE_COLLECTION -> "give the service a larger heap, or allocate less in each request";
      case HEAP -> "give the service a larger heap. If that fills up too, look for a leak";
      case LOCK -> "move slow work out of the locked block";
      case DEADLOCK -> "take the locks in the same order everywhere";
      case CONNECTION_POOL ->
          "release each connection before other slow work. If connections are already held only"
              + " briefly, enlarge the pool";
      case CONNECTION_LEAK ->
          "find the code that keeps its connections. Close each connection or response with"
              + " try-with-resources";
      case THREAD_POOL ->
          "speed up what the threads do. If they mostly wait, let more of them work at once";
      case EVENT_LOOP -> "move the blocking call off the event loop";
      case CARRIER_THREAD -> "replace synchronized around blocking calls with a ReentrantLock";
      case FUTURE -> "find the task that it waits for, and the executor that runs it";
      case SEMAPHORE -> "release permits or pooled objects sooner, or allow more of them";
      case QUEUE -> "speed up the queue's consumers, or add some";
      case HTTP_CALL -> "test the other service by itself, or call it less often";
      case NETWORK_IO ->
          "make fewer or cheaper calls, and see what keeps the server that answers them busy";
      case FILE_IO -> "cache what you read, and write in batches";
      case LOGGING -> "log less, or use an asynchronous appender";
      case SLEEP -> "see what it waits for. Often that is a retry, or a pool that is too small";
      case STATEMENT -> "read its plan with explain analyze. Often an index is missing";
      case DATABASE_LOCK -> "commit the transaction that holds the lock sooner";
      case DATABASE_OUTAGE ->
          "unless you stopped the database yourself, read in its log why it was down";
      case OTHER -> "compare that measurement's chart in the report with the response times";
    };
  }
}
