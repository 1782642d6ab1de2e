package io.orcastrike.core.internal.load;

import io.orcastrike.api.ArrivalRate;
import io.orcastrike.api.Feeder;
import io.orcastrike.api.Iterations;
import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.Users;
import io.orcastrike.api.WeightedScenario;
import io.orcastrike.api.Workload;
import io.orcastrike.result.internal.Setting;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The schedule of a workload. It is a pure function of plan and overrides, so the leader and all
 * drones agree.
 *
 * <p>Safe for use by many threads.
 */
public final class Schedule {
  /** Stands for a number of iterations that is not known beforehand. */
  static final long UNBOUNDED = Long.MAX_VALUE;

  /**
   * How many arrivals a drone runs at once, not counting those that pause, unless the plan sets a
   * limit.
   */
  public static final int DEFAULT_LIMIT = 10_000;

  /** The same with those that pause, so that memory is bounded. */
  public static final int DEFAULT_LIMIT_WITH_PAUSES = 1_000_000;

  private final Workload workload;
  private final PlanOverrides overrides;
  private final Timing timing;

  /** Whether the run's maximum duration is over before it could start. */
  private final boolean isTooLate;

  private final LoadProfile profile;
  private final boolean endsJourneys;
  private final Grace grace;
  private final long seed;
  private final double scale;
  private final double pauseScale;
  private final ScenarioMix mix;
  private final Feeders feeders;
  private final Optional<UserCurve> userCurve;
  private final @Nullable RateCurve rateCurve;

  /** The users of the workloads before it in the plan. Its own go to the next drones in turn. */
  private final long usersBefore;

  private final @Nullable Arrivals planned;
  private final @Nullable Arrivals arrivals;
  private final long numbers;

  /** The first number without a row; unbounded where rows last as long as the profile. */
  private final long rowsEnd;

  /** Cached, since every iteration reads it. */
  private final long end;

  /**
   * When a workload runs, in nanoseconds from T0.
   *
   * @param start only an estimate while it waits
   * @param waits whether the workload before it has yet to finish
   * @param finished when it finished on all drones, if that was announced; otherwise unbounded
   */
  record Timing(long start, boolean waits, long finished) {
    static final Timing AT_ONCE = new Timing(0, false, UNBOUNDED);
  }

  /** Creates a schedule. It takes from an earlier one whatever is expensive and has not changed. */
  private Schedule(
      Workload workload,
      PlanOverrides overrides,
      Timing timing,
      Feeders feeders,
      long usersBefore,
      @Nullable Schedule earlier) {
    this.workload = workload;
    this.overrides = overrides;
    this.timing = timing;
    Optional<Duration> left = overrides.maxDuration().map(max -> max.minusNanos(timing.start));
    this.isTooLate = left.isPresent() && !left.get().isPositive();
    left = left.filter(Duration::isPositive);
    this.profile =
        left.filter(max -> max.compareTo(workload.profile().duration()) < 0)
            .map(max -> workload.profile().maxDuration(max))
            .orElse(workload.profile());
    this.endsJourneys =
        !(profile instanceof Iterations)
            && overrides.steady().filter(load -> load.journey().isPositive()).isPresent();
    this.grace = grace(left);
    this.seed = Seeds.named(overrides.seed(), workload.name());
    this.scale = overrides.settings().get(Setting.SCALE);
    this.pauseScale = overrides.settings().get(Setting.PAUSE_SCALE);
    this.mix =
        earlier == null
            ? new ScenarioMix(workload.scenarios(), Seeds.named(seed, "mix"))
            : earlier.mix;
    this.feeders = feeders;
    this.userCurve = UserCurve.of(profile, scale);
    this.rateCurve = profile instanceof ArrivalRate rate ? RateCurve.of(rate, scale) : null;
    this.usersBefore = usersBefore;
    this.planned =
        earlier != null && earlier.profile.equals(profile) ? earlier.planned : plannedArrivals();
    this.arrivals =
        planned == null || timing.start == 0 ? planned : new DelayedArrivals(planned, timing.start);
    this.numbers = Math.min(numbersOfProfile(), feeders.numbers(Feeder.Order.UNTIL_USED_UP, mix));
    this.rowsEnd = rowsEnd();
    this.end =
        isTooLate
            ? overrides.maxDuration().orElseThrow().toNanos()
            : Math.min(timing.start + profile.duration().toNanos(), timing.finished);
  }

  /**
   * Returns the schedule of a workload that starts with the run.
   *
   * @param usersBefore the peak users of the workloads before it in the plan, in total
   * @param rowsOf returns all rows of a feeder
   * @param taken how many unique rows of each feeder those workloads need; this one adds its own
   * @throws IllegalArgumentException if a feeder's file is missing or wrong
   */
  static Schedule of(
      Workload workload,
      PlanOverrides overrides,
      long usersBefore,
      Function<Feeder<?>, List<?>> rowsOf,
      Map<Feeder<?>, Long> taken) {
    long seed = Seeds.named(Seeds.named(overrides.seed(), workload.name()), "rows");
    double scale = overrides.settings().get(Setting.SCALE);
    int users = UserCurve.of(workload.profile(), scale).map(UserCurve::maxUsers).orElse(0);
    Feeders feeders = Feeders.of(workload, seed, users, rowsOf, taken);
    Schedule schedule =
        new Schedule(workload, overrides, Timing.AT_ONCE, feeders, usersBefore, null);
    feeders.take(workload, schedule.numbers, schedule.mix, taken);
    return schedule;
  }

  /** Returns this schedule at another time. */
  Schedule with(Timing given) {
    return given.equals(timing)
        ? this
        : new Schedule(workload, overrides, given, feeders, usersBefore, this);
  }

  private @Nullable Arrivals plannedArrivals() {
    return profile instanceof ArrivalRate rate
        ? Arrivals.of(rate, scale, Seeds.named(seed, "arrivals"))
        : null;
  }

  /** Returns the workload. */
  public Workload workload() {
    return workload;
  }

  /** Returns the name of its workload. */
  public String name() {
    return workload.name();
  }

  double scale() {
    return scale;
  }

  /** Returns the profile, capped at the run's maximum duration. */
  public LoadProfile profile() {
    return profile;
  }

  /** Returns when the load starts, in nanoseconds from T0; an estimate while it {@link #waits}. */
  public long start() {
    return timing.start;
  }

  /** Returns when the warm-up ends, in nanoseconds from T0; an estimate while it {@link #waits}. */
  public long warmUpEnd() {
    return timing.start + profile.bounds().warmUp().toNanos();
  }

  /** Tells whether the workload before it has yet to finish. */
  public boolean waits() {
    return timing.waits;
  }

  /** Tells whether its start is known, and lies within the run's maximum duration. */
  public boolean starts() {
    return !timing.waits && !isTooLate;
  }

  /** Returns how long the load lasts at most. */
  public Duration duration() {
    return profile.duration();
  }

  /** Returns what iterations may still do after the load. */
  public Grace grace() {
    return grace;
  }

  private Grace grace(Optional<Duration> left) {
    Grace usual = Grace.of(profile, left);
    if (overrides.steady().isEmpty() || overrides.maxDuration().isPresent()) {
      return usual;
    }
    if (endsJourneys) {
      return usual.endingJourneys();
    }
    return profile instanceof ArrivalRate ? usual.awaitingJourneys() : usual;
  }

  /** Tells whether a capacity search has chosen the load and its duration. */
  public boolean isTrial() {
    return overrides.steady().isPresent();
  }

  /** Tells whether the run is a smoke run. */
  public boolean isSmoke() {
    return overrides.isSmoke();
  }

  /**
   * Tells whether the load measures a part of a steady stream of journeys: it judges what ends
   * after the warm-up, and cuts off the last journeys on purpose.
   */
  public boolean endsJourneys() {
    return endsJourneys;
  }

  /**
   * Tells whether interrupted iterations are left out of every figure. Arrivals that are cut off on
   * purpose can outnumber all that were measured.
   */
  public boolean ignoresInterrupted() {
    return endsJourneys && profile instanceof ArrivalRate;
  }

  /** Returns the latest end of the load, in nanoseconds from T0. */
  public long end() {
    return end;
  }

  /** Returns the total of planned iterations, or empty for a user profile. */
  public OptionalLong planned() {
    return numbers == UNBOUNDED || profile instanceof Users
        ? OptionalLong.empty()
        : OptionalLong.of(numbers);
  }

  /** Returns how many iterations are planned for a drone; empty with users. */
  public OptionalLong planned(Partition partition) {
    return planned().isEmpty()
        ? OptionalLong.empty()
        : OptionalLong.of(
            users() == 0 ? partition.count(numbers) : share(partition).count(numbers));
  }

  /**
   * Returns the target at a time: iterations per second or users.
   *
   * @param seconds from the start of the run
   */
  public double targetAt(double seconds) {
    double own = seconds - timing.start / 1e9;
    return starts() && own >= 0 ? ownTarget(own) : 0;
  }

  /** Returns the {@linkplain #targetAt target} some seconds after the workload's own start. */
  public double ownTarget(double seconds) {
    return rateCurve != null ? rateCurve.rate(seconds) : userCurve().active((long) (seconds * 1e9));
  }

  /** Returns the rate over time, of profiles that have one. */
  Stream<RateCurve> curve() {
    // One that waits may start sooner than estimated, and then gets further.
    return switch (waits() ? workload.profile() : profile) {
      case ArrivalRate rate -> Stream.of(RateCurve.of(rate, scale));
      case Users _ -> Stream.empty();
      case Iterations _ -> Stream.empty();
    };
  }

  /** Returns how long a pause that the test asks for lasts in this run. */
  public Duration pause(Duration asked) {
    return pauseScale == 1 ? asked : Duration.ofNanos(Math.round(asked.toNanos() * pauseScale));
  }

  /**
   * Returns how long a user pauses after an iteration; empty without {@link Users#pauseBetween}.
   */
  public Optional<Duration> pauseAfter(long number) {
    if (!(profile instanceof Users users) || users.pause().isEmpty()) {
      return Optional.empty();
    }
    Users.Pause range = users.pause().get();
    SplittableRandom random = new SplittableRandom(Seeds.named(seedOf(number), "pause"));
    long nanos = random.nextLong(range.min().toNanos(), range.max().toNanos() + 1);
    return Optional.of(pause(Duration.ofNanos(nanos)));
  }

  /** Tells whether its load is an arrival rate, so that each iteration has a due time. */
  public boolean hasArrivals() {
    return profile instanceof ArrivalRate;
  }

  /** Tells whether it has arrivals that only the {@link #DEFAULT_LIMIT} restricts. */
  public boolean hasDefaultLimit() {
    return profile instanceof ArrivalRate rate && rate.maxInFlight() == 0;
  }

  /** Returns the peak number of users, or 0 for an arrival rate. */
  public int users() {
    return userCurve.map(UserCurve::maxUsers).orElse(0);
  }

  /** Returns the users' pacing in nanoseconds; 0 if there is none. */
  public long pacing() {
    return userCurve.map(UserCurve::pacing).orElse(0L);
  }

  /** Tells whether the load goes on for a user, at a time in nanoseconds from T0. */
  public boolean isActive(long user, long nanos) {
    return nanos < end && (hasArrivals() || user < userCurve().active(nanos - timing.start));
  }

  /** Returns a drone's part of the users; only for a profile that has users. */
  public UserShare share(Partition drone) {
    int turn = Math.floorMod(drone.number() - usersBefore, drone.of());
    return new UserShare(new Partition(turn, drone.of()), users());
  }

  /** Tells whether a drone has a part of the load. */
  public boolean includes(Partition drone) {
    return users() == 0 || share(drone).users() > 0;
  }

  /** Returns the number at which the load is meant to end. */
  public long numbers() {
    return numbers;
  }

  /** Tells whether the load ends when its numbers are used up. */
  public boolean hasLastNumber() {
    return numbers != UNBOUNDED;
  }

  /** Tells whether no row is left for a number and all after it: the load ends before its time. */
  public boolean hasRunOut(long number) {
    return number >= rowsEnd;
  }

  /** Describes the feeders that are known beforehand to have too few rows. */
  public List<String> tooFewRows() {
    return profile instanceof Users ? List.of() : rowsRanOut(1);
  }

  /** Describes the feeders that had too few rows, in a team of so many drones. */
  public List<String> rowsRanOut(int drones) {
    return new TooFewRows(this, mix, feeders, Math.min(drones, users())).texts();
  }

  /** Returns when each number is due; only arrival rates have that. */
  public Arrivals arrivals() {
    return Objects.requireNonNull(arrivals, "only arrival rates have due times");
  }

  /** Returns the users over time; only for a profile that has users. */
  public UserCurve userCurve() {
    return userCurve.orElseThrow();
  }

  public WeightedScenario scenario(int place) {
    return workload.scenarios().get(place);
  }

  public int scenarioOf(long number) {
    return mix.scenarioOf(number);
  }

  public Object row(Feeder<?> feeder, long number, long user) {
    return feeders.row(feeder, number, user, mix);
  }

  Feeders feeders() {
    return feeders;
  }

  public long seedOf(long number) {
    return Seeds.fold(seed, number);
  }

  private long rowsEnd() {
    long rows = Math.min(numbers, feeders.numbers(Feeder.Order.ONCE, mix));
    return rows < numbersOfProfile() ? rows : UNBOUNDED;
  }

  private long numbersOfProfile() {
    return switch (profile) {
      case ArrivalRate _ -> arrivals().total();
      case Users _ -> UNBOUNDED;
      case Iterations iterations -> Math.max(1, Math.round(iterations.total() * scale));
    };
  }
}
