package io.orcastrike.oracle;

import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.LoadProfile.users;
import static io.orcastrike.api.Rate.perSecond;
import static java.time.Duration.ofMillis;

import io.orcastrike.api.ArrivalRate.WhenFull;
import io.orcastrike.api.Iteration;
import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.Plan;
import io.orcastrike.api.client.ClientIteration;
import io.orcastrike.api.client.ClientRequest;
import io.orcastrike.core.internal.leader.SimulatedRun;
import io.orcastrike.oracle.Oracle.Load;
import io.orcastrike.oracle.Oracle.Range;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * A random plan in simulated time, whose target fails and slows down. With an odd seed, the drones
 * freeze now and then. Times are milliseconds.
 *
 * <p>Each workload has one scenario of the same name. Each iteration begins with the request "home"
 * and checks its status, so the log also shows the iterations and the checks.
 */
final class TroubledPlan {
  /** The iterations per second that each workload plans. */
  static final int RATE = 10;

  static final int PACING = 600;
  static final int GRACE = 500;
  private static final int LENGTH = 20_000;

  final SimulatedRun run = new SimulatedRun();
  final Plan.Builder plan = Plan.named("troubled");
  final Map<String, Load> loads = new HashMap<>();

  /** From this time on, "pay" takes longer. */
  final int slowFrom;

  /** The length of one freeze. */
  final int frozen;

  private final SplittableRandom random;
  private final int cycle;
  private final long hangsFrom;

  TroubledPlan(long seed) {
    this(seed, Long.MAX_VALUE);
  }

  /** Draws a plan in which every call of "pay" times out from some time on. */
  TroubledPlan(long seed, long hangsFrom) {
    this.hangsFrom = hangsFrom;
    random = new SplittableRandom(seed);
    slowFrom = random.nextInt(8_000, 12_000);
    frozen = seed % 2 == 0 ? 0 : random.nextInt(500, 2_500);
    cycle = random.nextInt(4_000, 6_000);
    run.throttle(ofMillis(frozen), ofMillis(cycle - frozen), ofMillis(3L * cycle));

    int warmUp = random.nextBoolean() ? 0 : random.nextInt(500, 3_000);
    add(
        "steady",
        0,
        warmUp,
        LENGTH,
        arrivalRate(perSecond(RATE))
            .hold(ofMillis(LENGTH))
            .warmUp(ofMillis(warmUp))
            .maxInFlight(random.nextInt(9, 40), WhenFull.DROP)
            .grace(ofMillis(GRACE)));
    add(
        "late",
        random.nextInt(2_000, 6_000),
        warmUp,
        14_000,
        users(RATE * PACING / 1_000)
            .hold(ofMillis(14_000))
            .warmUp(ofMillis(warmUp))
            .pacing(ofMillis(PACING)));
    int length = random.nextInt(500, 3_000);
    add(
        "short",
        random.nextInt(1, 17_000),
        0,
        length,
        arrivalRate(perSecond(RATE)).hold(ofMillis(length)));
  }

  /** Returns the iterations that are due after a workload's warm-up. */
  Range planned(String workload) {
    Load load = loads.get(workload);
    double due = RATE * (load.end() - load.warmUpEnd()) / 1e3;
    return new Range(Math.floor(due), Math.ceil(due));
  }

  /** Returns how many events at an even interval in a period a freeze delays by over some time. */
  Range delayed(double from, double until, double interval, int by) {
    return IntStream.rangeClosed(1, 3)
        .mapToDouble(
            i -> Math.max(0, Math.min(until, i * cycle - by) - Math.max(from, i * cycle - frozen)))
        .mapToObj(time -> time == 0 ? new Range(0, 0) : Range.around(time / interval, 1))
        .reduce(Range::plus)
        .orElseThrow();
  }

  /** Tells whether the drones stand still at a time. */
  boolean isFrozenAt(double time) {
    return delayed(time, time + 1, 1, 0).high() > 0;
  }

  private void add(String name, int start, int warmUp, int length, LoadProfile profile) {
    loads.put(name, new Load(start, start + warmUp, start + length));
    plan.load(name, profile);
    if (start > 0) {
      plan.startAfter(ofMillis(start));
    }
    int failingFrom = random.nextBoolean() ? 0 : random.nextInt(12_000);
    double failing = random.nextDouble(0.4);
    int slow = random.nextInt(3) == 0 ? 7_000 : random.nextInt(800, 3_000);
    plan.scenario(
        name,
        it -> {
          double share = run.millis() < failingFrom ? 0 : failing;
          String status = it.random().nextInt(3) == 0 ? "204" : "200";
          call(it, "home", 20, status, share / 3);
          it.check("has content", status.equals("200"));
          if (name.equals("steady")) {
            it.pause(ofMillis(GRACE + 200));
          }
          call(it, "pay", run.millis() < slowFrom ? 60 : slow, "200", share);
          if (it.random().nextDouble() < share / 2) {
            throw new IllegalStateException("no receipt");
          }
        });
  }

  private void call(Iteration it, String name, int millis, String status, double failing)
      throws Exception {
    ClientRequest request = ClientIteration.of(it).request(name);
    request.run(
        () -> {
          run.sleep(millis + it.random().nextLong(millis / 10));
          if (name.equals("pay") && run.millis() >= hangsFrom) {
            throw new SocketTimeoutException("no answer");
          }
          if (it.random().nextDouble() < failing) {
            throw switch (it.random().nextInt(4)) {
              case 0 -> new SocketTimeoutException("no answer");
              case 1 -> new IllegalStateException("sold out");
              default -> new IOException("HTTP 503");
            };
          }
          request.responded(status, 10, 100);
          return true;
        });
  }
}
