package io.orcastrike.junit;

import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.Rate.perSecond;

import io.orcastrike.api.ArrivalRate;
import io.orcastrike.api.Plan;
import io.orcastrike.core.Orca;
import io.orcastrike.core.config.JvmWarmUp;
import io.orcastrike.core.internal.time.FreezeProofClock;
import io.orcastrike.fixtures.StubClient;
import io.orcastrike.fixtures.StubServer;
import java.time.Duration;
import java.util.List;

/** Helpers for tests against a {@link StubServer}. */
final class Truth {
  private Truth() {}

  static ArrivalRate rate(double perSecond, Duration duration) {
    return arrivalRate(perSecond(perSecond)).hold(duration);
  }

  /** Begins a plan of one scenario "call" with one step "get". */
  static Plan.Builder calls(ArrivalRate load, StubClient client) {
    return Plan.named("truth")
        .load("load", load)
        .scenario("call", it -> it.step("get", client::call));
  }

  /** Begins a run on three drones. */
  static Orca.Builder run(Plan plan) {
    return Orca.test(() -> _ -> plan).drones(3);
  }

  /** As {@link #run}, for a run that neither a busy machine nor a frozen JVM disturbs. */
  static Orca.Builder runAnywhere(Plan plan) {
    return run(plan)
        .maxLag(Duration.ofMinutes(1))
        .clock(new FreezeProofClock())
        .jvmWarmUp(JvmWarmUp.NONE);
  }

  /** The time of each request by the server's log, sorted. */
  static long[] serverNanos(List<StubServer.Request> log) {
    return log.stream()
        .mapToLong(request -> request.repliedNanos().orElseThrow() - request.arrivedNanos())
        .sorted()
        .toArray();
  }

  /** The time of each call by the client's log, sorted. */
  static long[] clientNanos(List<StubClient.Call> calls) {
    return calls.stream().mapToLong(call -> call.endNanos() - call.beginNanos()).sorted().toArray();
  }

  /** The value that a share of all does not exceed. */
  static double micros(long[] sortedNanos, double percent) {
    int rank = (int) Math.ceil(sortedNanos.length * percent / 100);
    return sortedNanos[Math.max(0, rank - 1)] / 1e3;
  }

  /** When a request arrived, since the first. */
  static long elapsedNanos(List<StubServer.Request> log, int index) {
    return log.get(index).arrivedNanos() - log.get(0).arrivedNanos();
  }
}
