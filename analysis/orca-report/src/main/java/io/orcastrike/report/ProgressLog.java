package io.orcastrike.report;

import io.orcastrike.api.Experimental;
import io.orcastrike.api.internal.Durations;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.capacity.Capacity;
import io.orcastrike.report.internal.answer.TrialFigures;
import io.orcastrike.report.internal.text.ProgressSummary;
import io.orcastrike.report.internal.text.TerminalText;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.Interval;
import io.orcastrike.result.Progress;
import io.orcastrike.result.RunInfo;
import io.orcastrike.result.RunReport;
import io.orcastrike.spi.ResultSink;
import java.time.Duration;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Logs a run's progress as one line of {@code key=value} every ten seconds, and one line each when
 * it begins to wait for the last iterations and when verification begins. Requests, failures and
 * times are of the last ten seconds. So are arrivals, in the unit of the plan, unless they are too
 * rare for that. Failed thresholds and trouble of the drones appear only if there are any.
 *
 * <pre>{@code
 * Orca.test(ShopTest::new).sink(new ProgressLog(log::info)).start();
 * }</pre>
 *
 * <p>Used by one thread at a time.
 */
@Experimental
public final class ProgressLog implements ResultSink {
  private static final long SECONDS = 10;

  /** Two lines ahead, and less than the 30 s that every user gets to finish by default. */
  private static final Duration NEAR = Duration.ofSeconds(2 * SECONDS);

  private final Consumer<String> lines;
  private TimeUnit unit = TimeUnit.SECONDS;
  private long printed;
  private boolean isWaiting;
  private boolean isVerifying;
  private boolean isSettling;

  /** Creates a sink that passes each line, without a line break, to a consumer. */
  public ProgressLog(Consumer<String> lines) {
    this.lines = lines;
  }

  @Override
  public String name() {
    return "progress log";
  }

  @Override
  public boolean keepsRunState() {
    return true;
  }

  @Override
  public void started(RunInfo info) {
    unit = info.peak().arrivals().unit();
    lines.accept(
        "run=%s plan=%s load=%s"
            .formatted(info.runId(), value(info.plan()), quoted(String.join("; ", info.load()))));
  }

  @Override
  public void progressed(Progress progress) {
    long tens = progress.elapsed().toSeconds() / SECONDS;
    if (progress.state() == Progress.State.VERIFYING) {
      if (!isVerifying) {
        lines.accept("t=%ss state=verifying".formatted(progress.elapsed().toSeconds()));
      }
      if (!isSettling) {
        progress
            .settling()
            .ifPresent(
                left ->
                    lines.accept(
                        "state=verifying: waiting %ss for late duplicates"
                            .formatted(left.toSeconds())));
      }
      isVerifying = true;
      isSettling = progress.settling().isPresent();
      return;
    }
    // Short iterations end before anybody could read the line.
    boolean beginsToWait =
        !isWaiting
            && new ProgressSummary(progress).waiting().isPresent()
            && progress.oldestRunning().toSeconds() > 0;
    isWaiting |= beginsToWait;
    if (beginsToWait || tens > printed) {
      printed = tens;
      lines.accept(line(progress));
    }
  }

  @Override
  public void ended(RunReport report) {
    // left to the summary
  }

  /** Returns the result of a trial of a capacity search as one line. */
  public static String line(int number, Capacity.Trial trial) {
    return TerminalText.harmless(TrialFigures.line(number, trial));
  }

  private String line(Progress progress) {
    ProgressSummary now = new ProgressSummary(progress);
    StringJoiner line =
        new StringJoiner(" ").add("t=%ss".formatted(progress.elapsed().toSeconds()));
    line.add((progress.isWarmingUp() ? "state=warm-up " : "") + load(now));
    now.disruption().ifPresent(name -> line.add("disruption=" + quoted(name)));
    if (progress.hasCurrentData() && !progress.recent().isEmpty()) {
      addRequests(line, now.requests());
      addIfAny(line, "failed_iterations", now.recentFailedIterations());
    } else {
      line.add("requests=- failed=-");
    }
    addIfAny(line, "failed_thresholds", now.failedThresholds().size());
    addIfAny(line, "late_drones", now.late());
    addIfAny(line, "lost_drones", now.lost());
    Optional<String> note =
        progress.hasCurrentData()
            ? progress.invalid().stream().findFirst()
            : Optional.of(now.noCurrentData());
    Stream.concat(note.stream(), nearDeadline(now).stream())
        .reduce((first, second) -> first + "; " + second)
        .ifPresent(text -> line.add("note=" + quoted(text)));
    return line.toString();
  }

  private static void addRequests(StringJoiner line, ProgressSummary.Requests requests) {
    line.add("last=%ss".formatted(requests.seconds()));
    line.add("requests=" + rate(requests.perSecond(), TimeUnit.SECONDS));
    line.add("failed=" + Formats.percent(requests.errorRate()));
    Distribution times = requests.times();
    if (!times.isEmpty()) {
      line.add(
          "median=%s p95=%s p99=%s"
              .formatted(
                  millis(Durations.ofMicros(times.percentile(50))),
                  millis(Durations.ofMicros(times.percentile(95))),
                  millis(Durations.ofMicros(times.percentile(99)))));
    }
  }

  private static Optional<String> nearDeadline(ProgressSummary now) {
    return now.progress()
        .graceLeft()
        .filter(left -> now.inFlight() > 0 && left.isPositive() && left.compareTo(NEAR) <= 0)
        .map(
            left ->
                "iterations have %s s left to finish, though a request that is under way may get more"
                    .formatted(Math.max(1, left.toSeconds())));
  }

  private static void addIfAny(StringJoiner line, String key, long count) {
    if (count > 0) {
      line.add(key + "=" + count);
    }
  }

  private String load(ProgressSummary now) {
    Progress progress = now.progress();
    boolean isCurrent = progress.hasCurrentData();
    if (progress.graceLeft().isPresent()) {
      if (isCurrent && now.inFlight() == 0) {
        return "state=finishing"; // as during the test's cleanup
      }
      return "state=finishing running="
          + (isCurrent ? now.inFlight() : "-")
          + (progress.graceLeft().get().isZero() ? " waiting_for=last_requests" : "");
    }
    if (progress.hasOnlyUsers()) {
      return "users=" + (isCurrent ? now.users() : "-");
    }
    return "planned=%s started=%s"
        .formatted(
            isCurrent ? rate(now.recentRate(Interval::dueIterations), unit) : "-",
            isCurrent ? rate(now.recentRate(Interval::startedIterations), unit) : "-");
  }

  private static String quoted(String text) {
    return '"' + TerminalText.harmless(text).replace('"', '\'') + '"';
  }

  private static String rate(double perSecond, TimeUnit unit) {
    return Formats.ungrouped(Formats.number(perSecond * (double) unit.toSeconds(1)))
        + Formats.per(unit);
  }

  private static String millis(Optional<Duration> time) {
    return time.map(each -> Formats.ungrouped(Formats.millis(Durations.micros(each))) + "ms")
        .orElse(Formats.NONE);
  }

  private static String value(String text) {
    return TerminalText.harmless(text).replace(' ', '_');
  }
}
