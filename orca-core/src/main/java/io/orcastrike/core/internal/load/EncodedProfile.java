package io.orcastrike.core.internal.load;

import io.orcastrike.api.ArrivalRate;
import io.orcastrike.api.Iterations;
import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.Rate;
import io.orcastrike.api.Stage;
import io.orcastrike.api.Users;
import io.orcastrike.shaded.jackson.annotation.JsonSetter;
import io.orcastrike.shaded.jackson.annotation.Nulls;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A {@link LoadProfile} as journals hold it and digests hash it. Exactly one of the first three
 * components is set.
 *
 * <p>Immutable.
 */
public record EncodedProfile(
    @JsonSetter(nulls = Nulls.SET) @Nullable OfArrivals arrivals,
    @JsonSetter(nulls = Nulls.SET) @Nullable OfUsers users,
    @JsonSetter(nulls = Nulls.SET) @Nullable OfIterations iterations,
    @JsonSetter(nulls = Nulls.SET) @Nullable Duration maxDuration,
    @JsonSetter(nulls = Nulls.SET) @Nullable Duration grace,
    Duration warmUp) {

  record OfArrivals(
      Rate start,
      List<Stage> stages,
      ArrivalRate.Spacing spacing,
      int maxInFlight,
      ArrivalRate.WhenFull whenFull) {
    static OfArrivals of(ArrivalRate it) {
      return new OfArrivals(it.start(), it.stages(), it.spacing(), it.maxInFlight(), it.whenFull());
    }

    LoadProfile decode() {
      ArrivalRate load = LoadProfile.arrivalRate(start).maxInFlight(maxInFlight, whenFull);
      for (Stage stage : stages) {
        load = load.rampTo(new Rate(stage.target(), start.unit()), stage.duration());
      }
      return switch (spacing) {
        case EVEN -> load;
        case POISSON -> load.poisson();
      };
    }
  }

  record OfUsers(
      int start,
      List<Stage> stages,
      Duration pacing,
      @JsonSetter(nulls = Nulls.SET) Users.@Nullable Pause pause,
      boolean hasSessionPerIteration) {
    static OfUsers of(Users it) {
      return new OfUsers(
          it.start(),
          it.stages(),
          it.pacing(),
          it.pause().orElse(null),
          it.hasSessionPerIteration());
    }

    LoadProfile decode() {
      Users load = LoadProfile.users(start).pacing(pacing);
      for (Stage stage : stages) {
        load = load.rampTo((int) stage.target(), stage.duration());
      }
      load = pause == null ? load : load.pauseBetween(pause.min(), pause.max());
      return hasSessionPerIteration ? load.newSessionPerIteration() : load;
    }
  }

  record OfIterations(
      long total, int users, Duration rampUp, Duration pacing, boolean hasSessionPerIteration) {
    static OfIterations of(Iterations it) {
      return new OfIterations(
          it.total(), it.users(), it.rampUp(), it.pacing(), it.hasSessionPerIteration());
    }

    LoadProfile decode() {
      Iterations load = LoadProfile.iterations(total).users(users).rampUp(rampUp).pacing(pacing);
      return hasSessionPerIteration ? load.newSessionPerIteration() : load;
    }
  }

  /** Encodes a profile. */
  public static EncodedProfile of(LoadProfile profile) {
    return new EncodedProfile(
        profile instanceof ArrivalRate it ? OfArrivals.of(it) : null,
        profile instanceof Users it ? OfUsers.of(it) : null,
        profile instanceof Iterations it ? OfIterations.of(it) : null,
        profile.bounds().maxDuration().orElse(null),
        profile.bounds().grace().orElse(null),
        profile.bounds().warmUp());
  }

  /** Returns the profile. */
  public LoadProfile decode() {
    LoadProfile load = curve().warmUp(warmUp);
    load = maxDuration == null ? load : load.maxDuration(maxDuration);
    return grace == null ? load : load.grace(grace);
  }

  private LoadProfile curve() {
    if (arrivals != null) {
      return arrivals.decode();
    }
    return users != null ? users.decode() : Objects.requireNonNull(iterations).decode();
  }
}
