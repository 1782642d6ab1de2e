package io.orcastrike.core.internal.load;

import io.orcastrike.api.ArrivalRate;
import io.orcastrike.api.Iterations;
import io.orcastrike.api.Rate;
import io.orcastrike.api.Stage;
import io.orcastrike.api.Users;
import io.orcastrike.api.Workload;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.result.Load;
import java.time.Duration;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.DoubleStream;

/** Describes a plan's load in words, such as {@code 300 users for 10 minutes}. */
public final class LoadDescription {
  /** In seconds: enough to be on one side of a step, and too little to move along a ramp. */
  private static final double INSTANT = 1e-6;

  private LoadDescription() {}

  /** Describes each workload. If there are several, each description begins with its name. */
  public static List<String> of(RunPlan plan) {
    boolean isNamed = plan.schedules().size() > 1;
    return plan.schedules().stream()
        .map(each -> (isNamed ? each.name() + ": " : "") + of(each))
        .toList();
  }

  /** Returns the highest measured load. It changes evenly, so it peaks at the edge of a stage. */
  public static Load peak(RunPlan plan) {
    List<Schedule> all = plan.schedules().stream().filter(Schedule::starts).toList();
    double[] edges =
        all.stream()
            .flatMapToDouble(LoadDescription::edges)
            .flatMap(edge -> DoubleStream.of(edge - INSTANT, edge + INSTANT))
            .toArray();
    List<Schedule> open = all.stream().filter(Schedule::hasArrivals).toList();
    List<Schedule> closed = all.stream().filter(each -> !each.hasArrivals()).toList();
    TimeUnit unit = open.isEmpty() ? TimeUnit.SECONDS : unit(open.getFirst());
    return new Load(new Rate(highest(open, edges), unit), Math.round(highest(closed, edges)));
  }

  private static DoubleStream edges(Schedule schedule) {
    List<Stage> stages =
        switch (schedule.profile()) {
          case Users users -> users.stages();
          case ArrivalRate rate -> rate.stages();
          case Iterations _ -> List.of();
        };
    DoubleStream.Builder edges =
        DoubleStream.builder().add(schedule.warmUpEnd() / 1e9).add(schedule.end() / 1e9);
    double time = schedule.start() / 1e9;
    for (Stage stage : stages) {
      time += seconds(stage.duration());
      edges.add(time);
    }
    return edges.build();
  }

  private static double highest(List<Schedule> workloads, double[] times) {
    DoubleUnaryOperator level =
        time ->
            workloads.stream()
                .filter(each -> time > each.warmUpEnd() / 1e9 && time < each.end() / 1e9)
                .mapToDouble(each -> each.targetAt(time))
                .sum();
    return DoubleStream.of(times).map(level).max().orElse(0);
  }

  private static TimeUnit unit(Schedule arrivals) {
    return ((ArrivalRate) arrivals.profile()).start().unit();
  }

  static String of(Schedule schedule) {
    Duration warmUp = schedule.profile().bounds().warmUp();
    String load =
        switch (schedule.profile()) {
          case Users users ->
              timed(schedule, users.start(), users.stages())
                  + users.pause().map(LoadDescription::pausing).orElse("");
          case ArrivalRate rate -> timed(schedule, rate.start().perSecond(), rate.stages());
          case Iterations _ ->
              "%s by %s"
                  .formatted(
                      Formats.plural(schedule.planned().orElseThrow(), "iteration"),
                      Formats.plural(schedule.users(), "user"));
        };
    String relation = schedule.profile() instanceof Iterations ? "including" : "after";
    boolean hasNoGrace = schedule.profile().bounds().grace().filter(Duration::isZero).isPresent();
    return load
        + (warmUp.isZero() ? "" : ", %s a warm-up of %s".formatted(relation, words(warmUp)))
        + start(schedule.workload())
        + (hasNoGrace ? ", without a grace period" : "");
  }

  /** Describes the load after the warm-up. */
  private static String timed(Schedule schedule, double start, List<Stage> stages) {
    Duration warmUp = schedule.profile().bounds().warmUp();
    Duration end = schedule.profile().duration();
    DoubleSummaryStatistics levels = new DoubleSummaryStatistics();
    Duration from = Duration.ZERO;
    double level = start;
    for (Stage stage : stages) {
      Duration to = from.plus(stage.duration());
      if (stage.duration().isPositive() && to.compareTo(warmUp) > 0 && from.compareTo(end) < 0) {
        for (Duration edge : List.of(warmUp, end)) {
          double done = seconds(edge.minus(from)) / seconds(stage.duration());
          levels.accept(level + (stage.target() - level) * Math.clamp(done, 0, 1));
        }
      }
      from = to;
      level = stage.target();
    }
    double peak = Math.max(0, levels.getMax()) * schedule.scale();
    return "%s%s for %s"
        .formatted(
            levels.getMin() < levels.getMax() ? "up to " : "",
            schedule.hasArrivals()
                ? new Load(new Rate(peak, unit(schedule)), 0)
                : Formats.plural(Math.min(schedule.users(), (long) Math.ceil(peak)), "user"),
            words(end.compareTo(warmUp) > 0 ? end.minus(warmUp) : Duration.ZERO));
  }

  private static String pausing(Users.Pause pause) {
    String from = pause.min().equals(pause.max()) ? "" : Formats.duration(pause.min()) + " to ";
    return ", pausing " + from + Formats.duration(pause.max());
  }

  private static String start(Workload workload) {
    String delay = workload.delay().isZero() ? "" : words(workload.delay()) + " ";
    return workload.startsLater()
        ? ", starting %safter %s"
            .formatted(delay, workload.after().map("\"%s\""::formatted).orElse("the run begins"))
        : "";
  }

  /** Returns a time such as {@code 1 minute 30 seconds}. */
  private static String words(Duration time) {
    List<String> parts = new ArrayList<>();
    if (time.toHours() > 0) {
      parts.add(Formats.plural(time.toHours(), "hour"));
    }
    if (time.toMinutesPart() > 0) {
      parts.add(Formats.plural(time.toMinutesPart(), "minute"));
    }
    double seconds = seconds(time.minusMinutes(time.toMinutes()));
    if (seconds > 0 || parts.isEmpty()) {
      parts.add(Formats.number(seconds) + (seconds == 1 ? " second" : " seconds"));
    }
    return String.join(" ", parts);
  }

  private static double seconds(Duration time) {
    return time.getSeconds() + time.getNano() / 1e9;
  }
}
