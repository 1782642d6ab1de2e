package io.orcastrike.core.internal.probe;

import io.orcastrike.result.Distribution;
import io.orcastrike.result.DistributionBuilder;
import io.orcastrike.result.Finding;
import io.orcastrike.result.Interval;
import io.orcastrike.result.TargetMetric;
import io.orcastrike.result.TargetMetric.Kind;
import io.orcastrike.result.TargetSeries;
import io.orcastrike.result.TargetSeries.Point;
import io.orcastrike.result.internal.IntervalDataBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.function.DoubleUnaryOperator;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;

/** A target that gets 100 requests a second for 30 s, and the series that probes would see. */
final class TargetModel {
  private static final int RATE = 100;
  private static final int SECONDS = 30;

  private final List<Request> requests = new ArrayList<>();
  private final List<TargetSeries> series = new ArrayList<>();
  private int seconds = SECONDS;
  private boolean closed;
  private double timeout = Double.MAX_VALUE;

  private record Request(double start, double end) {}

  /** Takes the seconds that a request needs, by the time of its arrival. */
  TargetModel(DoubleUnaryOperator latency) {
    for (int i = 0; i < RATE * SECONDS; i++) {
      double start = (double) i / RATE;
      requests.add(new Request(start, start + latency.applyAsDouble(start)));
    }
  }

  /** Records service times only, as a closed workload does. */
  TargetModel closed() {
    closed = true;
    return this;
  }

  /** Cuts the run short. Call before adding series. */
  TargetModel lasting(int seconds) {
    this.seconds = seconds;
    return this;
  }

  /** Counts requests that take this long as failed. */
  TargetModel failingAfter(double seconds) {
    timeout = seconds;
    return this;
  }

  /** Adds a wait that holds a part of the requests under way, on a limited number of threads. */
  TargetModel waiting(String source, String description, double part, int threads) {
    return series(source, Kind.WAITING, description, s -> Math.min(threads, part * underWay(s)));
  }

  /** Adds a series by second; NaN stands for no data. */
  TargetModel series(String source, Kind kind, String description, IntToDoubleFunction value) {
    List<Point> points =
        IntStream.range(0, seconds)
            .mapToObj(s -> new Point(s, s + 1, value.applyAsDouble(s), value.applyAsDouble(s)))
            .filter(point -> !Double.isNaN(point.mean()))
            .toList();
    series.add(new TargetSeries(new TargetMetric(source, description, kind, description), points));
    return this;
  }

  List<Finding> findings(boolean failed) {
    return Findings.of(
        IntStream.range(0, seconds).mapToObj(this::interval).map(LoadSlot::of).toList(),
        series,
        failed);
  }

  private double underWay(int second) {
    return requests.stream()
        .mapToDouble(r -> Math.max(0, Math.min(r.end, second + 1) - Math.max(r.start, second)))
        .sum();
  }

  private Interval interval(int second) {
    DistributionBuilder micros = new DistributionBuilder();
    List<Request> ended = requests.stream().filter(r -> (int) r.end == second).toList();
    ended.stream()
        .filter(r -> r.end - r.start < timeout)
        .forEach(r -> micros.record(Math.round((r.end - r.start) * 1e6)));
    Distribution latencies = micros.build();
    return IntervalDataBuilder.builder()
        .fromSecond(second)
        .toSecond(second + 1)
        .started(RATE)
        .succeeded(latencies.count())
        .failed(ended.size() - latencies.count())
        .inFlight(
            requests.stream().filter(r -> r.start < second + 1 && r.end >= second + 1).count())
        .response(closed ? Distribution.EMPTY : latencies)
        .service(latencies)
        .build();
  }
}
