package io.orcastrike.core.internal.load;

import io.orcastrike.api.ArrivalRate;
import io.orcastrike.api.Feeder;
import io.orcastrike.api.Iterations;
import io.orcastrike.api.Users;
import io.orcastrike.api.internal.Formats;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/**
 * Describes the use-once feeders that have too few rows for their workload.
 *
 * @param shares how many drones have users, and thus a share of the rows
 */
record TooFewRows(Schedule schedule, ScenarioMix mix, Feeders feeders, int shares) {

  List<String> texts() {
    return schedule.workload().scenarios().stream()
        .flatMap(scenario -> scenario.feeders().stream())
        .distinct()
        .filter(feeder -> feeder.order() == Feeder.Order.ONCE && endsTheLoad(feeder))
        .map(
            feeder ->
                "workload \"%s\" needs %s; add rows, or use untilUsedUp() to end the workload when they run out"
                    .formatted(schedule.name(), taken(feeder)))
        .toList();
  }

  /** For a user profile the demand is unknown, so the feeder that runs out first is blamed. */
  private boolean endsTheLoad(Feeder<?> feeder) {
    long end = feeders.numbers(feeder, mix);
    return schedule.profile() instanceof Users
        ? end == feeders.numbers(Feeder.Order.ONCE, mix)
        : end < schedule.numbers();
  }

  private String taken(Feeder<?> feeder) {
    int rows = feeders.size(feeder);
    return switch (schedule.profile()) {
      case ArrivalRate _ ->
          String.format(
              Locale.ROOT,
              "%,d rows of %s: its %,d rows last %s of %s",
              mix.ordinal(schedule.numbers(), feeder),
              feeder,
              rows,
              time(schedule.arrivals().dueNanos(feeders.numbers(feeder, mix)) - schedule.start()),
              time(schedule.duration().toNanos()));
      case Iterations _ ->
          String.format(
              Locale.ROOT,
              "%,d rows of %s, which has %,d",
              mix.ordinal(schedule.numbers(), feeder),
              feeder,
              rows);
      case Users _ ->
          String.format(
              Locale.ROOT,
              "more rows of %s: its %,d rows %sran out in less than %s",
              feeder,
              rows,
              shares > 1
                  ? "are shared among %s drones, and a drone's share ".formatted(shares)
                  : "",
              time(schedule.duration().toNanos()));
    };
  }

  private static String time(long nanos) {
    return Formats.duration(Duration.ofMillis(nanos / 1_000_000));
  }
}
