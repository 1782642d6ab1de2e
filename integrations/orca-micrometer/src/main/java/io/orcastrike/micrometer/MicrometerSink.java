package io.orcastrike.micrometer;

import static java.util.stream.Collectors.toSet;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.orcastrike.api.Experimental;
import io.orcastrike.core.internal.export.CommonMetrics;
import io.orcastrike.core.internal.loader.MinimumVersion;
import io.orcastrike.result.Progress;
import io.orcastrike.result.RunInfo;
import io.orcastrike.result.RunOutcome;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.spi.ResultSink;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Publishes a run as Micrometer meters, updated once a second and tagged with {@code plan}. Use one
 * sink per run. The meters remain afterwards, so that the final values can be read, until a run
 * with the same tags replaces them. {@link #removedAtEnd()} removes them when the run ends.
 *
 * <pre>{@code
 * Orca.test(ShopTest::new).sink(MicrometerSink.to(registry)).start();
 * }</pre>
 *
 * <p>Used by one thread at a time; any thread may read its meters.
 */
@Experimental
public final class MicrometerSink implements ResultSink {
  private final MeterRegistry registry;
  private final Tags tags;
  private final boolean isRemovedAtEnd;
  private @Nullable Meters meters;
  private Set<String> lastThresholds = Set.of();

  private MicrometerSink(MeterRegistry registry, Tags tags, boolean isRemovedAtEnd) {
    MinimumVersion.MICROMETER.require();
    this.registry = registry;
    this.tags = tags;
    this.isRemovedAtEnd = isRemovedAtEnd;
  }

  /** Creates a sink for a registry. The caller must close the registry. */
  public static MicrometerSink to(MeterRegistry registry) {
    return new MicrometerSink(registry, Tags.empty(), false);
  }

  /**
   * Returns a sink whose meters have an additional tag, such as the environment. Concurrent runs of
   * one plan need a tag to tell them apart. Avoid the run's id if retention is long: each value
   * creates new time series.
   */
  public MicrometerSink tag(String name, String value) {
    return new MicrometerSink(registry, tags.and(name, value), isRemovedAtEnd);
  }

  /** Returns a sink whose meters are removed when the run has ended. */
  public MicrometerSink removedAtEnd() {
    return new MicrometerSink(registry, tags, true);
  }

  @Override
  public String name() {
    return "micrometer";
  }

  @Override
  public boolean keepsRunState() {
    return true;
  }

  @Override
  public void started(RunInfo info) {
    begin(info);
  }

  @Override
  public void progressed(Progress progress) {
    if (meters != null) {
      clearOtherThresholds(meters, progress.thresholds());
      MeterUpdater.of(meters, progress);
      meters.checkLimit();
    }
  }

  @Override
  public void ended(RunReport report) {
    Meters last = meters == null ? begin(report.info()) : meters;
    clearOtherThresholds(last, report.thresholds());
    MeterUpdater.of(last, report);
    last.checkLimit();
  }

  @Override
  public void concluded(RunOutcome outcome) {
    if (meters != null) {
      CommonMetrics.write(outcome, new MeterWriter(meters));
    }
  }

  /** A default threshold is listed only while it fails, but a gauge keeps its last value. */
  private void clearOtherThresholds(Meters all, List<ThresholdResult> thresholds) {
    Set<String> listed = thresholds.stream().map(ThresholdResult::expression).collect(toSet());
    lastThresholds.stream()
        .filter(expression -> !listed.contains(expression))
        .forEach(expression -> CommonMetrics.clearThreshold(expression, new MeterWriter(all)));
    lastThresholds = listed;
  }

  private Meters begin(RunInfo info) {
    Meters begun = Meters.in(registry, tags.and("plan", info.plan()));
    meters = begun;
    MeterUpdater.of(begun, info);
    return begun;
  }

  @Override
  public void close() {
    if (meters != null && isRemovedAtEnd) {
      meters.remove();
    }
  }
}
