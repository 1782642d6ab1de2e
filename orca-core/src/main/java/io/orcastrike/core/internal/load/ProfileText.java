package io.orcastrike.core.internal.load;

import io.orcastrike.api.ArrivalRate;
import io.orcastrike.api.Bounds;
import io.orcastrike.api.Iterations;
import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.Stage;
import io.orcastrike.api.Users;
import java.util.List;

/** Formats a load profile as canonical text: equal text means equal load. */
final class ProfileText {
  private ProfileText() {}

  static String of(LoadProfile profile) {
    return switch (profile) {
      case ArrivalRate rate ->
          "arrivals from "
              + rate.start().perSecond()
              + stages(rate.stages())
              + (" " + rate.spacing())
              + (", at most " + rate.maxInFlight() + " in flight, then " + rate.whenFull())
              + bounds(rate.bounds());
      case Iterations iterations ->
          "iterations "
              + iterations.total()
              + (" by " + iterations.users() + " users in " + iterations.rampUp())
              + (", pacing " + iterations.pacing())
              + sessions(iterations.hasSessionPerIteration())
              + bounds(iterations.bounds());
      case Users users ->
          "users from "
              + users.start()
              + stages(users.stages())
              + (", pacing " + users.pacing())
              + users
                  .pause()
                  .map(pause -> ", pause " + pause.min() + " to " + pause.max())
                  .orElse("")
              + sessions(users.hasSessionPerIteration())
              + bounds(users.bounds());
    };
  }

  private static String sessions(boolean perIteration) {
    return perIteration ? ", new session per iteration" : "";
  }

  private static String stages(List<Stage> stages) {
    StringBuilder text = new StringBuilder();
    for (Stage stage : stages) {
      text.append(" to ").append(stage.target()).append(" in ").append(stage.duration());
    }
    return text.toString();
  }

  private static String bounds(Bounds bounds) {
    return bounds.maxDuration().map(max -> ", at most " + max).orElse("")
        + bounds.grace().map(grace -> ", grace " + grace).orElse("")
        + (", warm-up " + bounds.warmUp());
  }
}
