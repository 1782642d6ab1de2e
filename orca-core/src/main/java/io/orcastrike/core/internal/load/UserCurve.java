package io.orcastrike.core.internal.load;

import io.orcastrike.api.ArrivalRate;
import io.orcastrike.api.Iterations;
import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.Stage;
import io.orcastrike.api.Users;
import java.math.BigInteger;
import java.util.Optional;

/**
 * How many users are active at a time. User u is active while the curve is at least u + 1.
 *
 * <p>Immutable.
 */
public final class UserCurve {
  private final Users profile;
  private final double scale;

  /** Cached, since every iteration reads it. */
  private final long end;

  /** The distance in the interval of pacing from one user to the next, in slots. */
  private final long stride;

  UserCurve(Users profile, double scale) {
    this.profile = profile;
    this.scale = scale;
    this.end = profile.duration().toNanos();
    this.stride = stride(maxUsers());
  }

  /** Returns the users of a profile; empty for an arrival rate. */
  static Optional<UserCurve> of(LoadProfile profile, double scale) {
    return switch (profile) {
      case ArrivalRate _ -> Optional.empty();
      case Users users -> Optional.of(new UserCurve(users, scale));
      case Iterations fixed -> Optional.of(new UserCurve(usersOf(fixed), 1));
    };
  }

  private static Users usersOf(Iterations fixed) {
    Users users =
        LoadProfile.users(1)
            .rampTo(fixed.users(), fixed.rampUp())
            .hold(fixed.duration())
            .pacing(fixed.pacing())
            .maxDuration(fixed.duration());
    return fixed.hasSessionPerIteration() ? users.newSessionPerIteration() : users;
  }

  /**
   * Returns a stride that reaches each slot once. Near the golden ratio, it also spreads the first
   * few users evenly (Knuth, The Art of Computer Programming, volume 3, section 6.4).
   */
  private static long stride(int slots) {
    long stride = Math.round(slots * (Math.sqrt(5) - 1) / 2);
    while (BigInteger.valueOf(stride).gcd(BigInteger.valueOf(slots)).intValue() > 1) {
      stride++; // slots + 1 at the latest
    }
    return stride;
  }

  /** Returns the shortest time from one start of a user to its next, in nanoseconds; 0 if none. */
  public long pacing() {
    return profile.pacing().toNanos();
  }

  /** Tells whether a user's state ends with each iteration. */
  public boolean hasSessionPerIteration() {
    return profile.hasSessionPerIteration();
  }

  /**
   * Returns how long a user who joins waits for its first start. Each user has its own slot in the
   * interval of pacing, so starts are evenly spaced whenever the users have joined.
   *
   * @param joined nanoseconds since the first interval began
   */
  public long firstWait(long user, long joined) {
    if (pacing() == 0) {
      return 0;
    }
    double slot = (double) (user * stride % maxUsers()) / maxUsers();
    return Math.floorMod(Math.round(slot * pacing()) - joined, pacing());
  }

  /** Returns the peak number of active users. All user numbers are below it. */
  public int maxUsers() {
    return scaled(profile.maxUsers());
  }

  /**
   * Returns the users active at a time.
   *
   * @param nanos from the start of the workload
   */
  public int active(long nanos) {
    if (nanos < 0 || nanos >= end) {
      return 0;
    }
    long start = 0;
    double users = profile.start();
    for (Stage stage : profile.stages()) {
      long length = stage.duration().toNanos();
      if (nanos < start + length) {
        double share = (nanos - start) / (double) length;
        return scaled(users + (stage.target() - users) * share);
      }
      start += length;
      users = stage.target();
    }
    return 0;
  }

  /**
   * Returns the first later time at which the number of active users differs, or a stage ends.
   *
   * @param nanos from the start of the workload, as is the result; at least 0
   * @return {@link Long#MAX_VALUE} after the last stage
   */
  public long nextChange(long nanos) {
    long stageEnd = 0;
    for (Stage stage : profile.stages()) {
      stageEnd += stage.duration().toNanos();
      if (nanos < stageEnd) {
        return firstChange(nanos, stageEnd);
      }
    }
    return Long.MAX_VALUE;
  }

  /** Bisects the rest of a stage, in which the curve only rises or only falls. */
  private long firstChange(long from, long stageEnd) {
    int users = active(from);
    long same = from;
    long changed = stageEnd;
    while (changed - same > 1) {
      long middle = same + (changed - same) / 2;
      if (active(middle) == users) {
        same = middle;
      } else {
        changed = middle;
      }
    }
    return changed;
  }

  /** Rounds up when scaling, so that a small scale still leaves a user. */
  private int scaled(double users) {
    return scale == 1 ? (int) Math.floor(users + 1e-9) : (int) Math.ceil(users * scale - 1e-9);
  }
}
