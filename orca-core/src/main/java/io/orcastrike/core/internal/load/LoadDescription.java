package io.orcastrike.core.internal.load;

import io.orcastrike.api.ArrivalRate;
import io.orcastrike.api.Iterations;
import io.orcastrike.api.Stage;
import io.orcastrike.api.Users;
import io.orcastrike.api.Workload;
import io.orcastrike.api.internal.Formats;
import java.time.Duration;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;

/** Describes a plan's load in words, such as {@code 300 users for 10 minutes}. */
public final class LoadDescription {
  private LoadDescription() {}

  /** Describes each workload. If there are several, each description begins with its name. */
  public static List<String> of(RunPlan plan) {
    boolean isNamed = plan.schedules().size() > 1;
    return plan.schedules().stream()
        .map(each -> (isNamed ? each.workload().name() + ": " : "") + of(each))
        .toList();
  }

  private static String of(Schedule schedule) {
    Duration warmUp = schedule.profile().bounds().warmUp();
    String load =
        switch (schedule.profile()) {
          case Users users ->
              timed(schedule, users.start(), users.stages())
                  + users.pause().map(LoadDescription::pausing).orElse("");
          case ArrivalRate rate -> timed(schedule, rate.start().perSecond(), rate.stages());
          case Iterations fixed ->
              "%s by %s"
                  .formatted(
                      Formats.plural(schedule.planned().orElseThrow(), "iteration"),
                      Formats.plural(schedule.users(), "user"));
        };
    String relation = schedule.profile() instanceof Iterations ? "including" : "after";
    return load
        + (warmUp.isZero() ? "" : ", %s a warm-up of %s".formatted(relation, words(warmUp)))
        + start(schedule.workload());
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
                ? arrivals(peak)
                : Formats.plural(Math.min(schedule.users(), (long) Math.ceil(peak)), "user"),
            words(end.compareTo(warmUp) > 0 ? end.minus(warmUp) : Duration.ZERO));
  }

  private static String pausing(Users.Pause pause) {
    String from = pause.min().equals(pause.max()) ? "" : Formats.duration(pause.min()) + " to ";
    return ", pausing " + from + Formats.duration(pause.max());
  }

  private static String arrivals(double perSecond) {
    String count = Formats.number(perSecond < 1 ? 60 * perSecond : perSecond);
    return "%s %s a %s"
        .formatted(
            count, count.equals("1") ? "arrival" : "arrivals", perSecond < 1 ? "minute" : "second");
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
