package io.orcastrike.core;

import static io.orcastrike.api.LoadProfile.iterations;

import io.orcastrike.api.DroneContext;
import io.orcastrike.api.Iteration;
import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.LoadTest;
import io.orcastrike.api.Parameters;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Scenario;
import io.orcastrike.core.config.JvmWarmUp;
import io.orcastrike.core.internal.time.FreezeProofClock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;

/** A configurable load test that records the calls it receives. */
public final class Script {
  public final Queue<String> calls = new ConcurrentLinkedQueue<>();
  private Function<Parameters, Plan> plan = _ -> plan(iterations(12).users(3), Script::step);
  private SetUp setUp = _ -> Map.of();
  private Action<DroneContext> prepare = _ -> {};
  private Action<Map<String, String>> tearDown = _ -> {};
  private Action<String> cleanup = _ -> {};

  public interface SetUp {
    Map<String, String> call(Parameters parameters) throws Exception;
  }

  interface Action<T> {
    void call(T argument) throws Exception;
  }

  public static Plan plan(LoadProfile profile, Scenario body) {
    return Plan.named("tiny").load("load", profile).scenario("scenario", body).build();
  }

  public Script load(LoadProfile profile, Scenario body) {
    return plan(_ -> plan(profile, body));
  }

  public Script plan(Function<Parameters, Plan> given) {
    plan = given;
    return this;
  }

  public Script setUp(SetUp given) {
    setUp = given;
    return this;
  }

  public Script prepare(Action<DroneContext> given) {
    prepare = given;
    return this;
  }

  public Script tearDown(Action<Map<String, String>> given) {
    tearDown = given;
    return this;
  }

  /** The argument is the drone's name. */
  public Script cleanup(Action<String> given) {
    cleanup = given;
    return this;
  }

  /** Returns a run that neither a busy machine nor a cold or frozen JVM disturbs. */
  public Orca.Builder run() {
    Duration patient = Duration.ofHours(1);
    return Orca.test(Scripted::new)
        .seed(7)
        .maxLag(patient)
        .clock(new FreezeProofClock())
        .jvmWarmUp(JvmWarmUp.NONE);
  }

  public List<String> calls() {
    return List.copyOf(calls);
  }

  public long calls(String call) {
    return calls.stream().filter(call::equals).count();
  }

  private final class Scripted implements LoadTest {
    private volatile String drone = "";

    @Override
    public Plan plan(Parameters parameters) {
      return plan.apply(parameters);
    }

    @Override
    public Map<String, String> setUp(Parameters parameters) throws Exception {
      calls.add("setUp");
      return setUp.call(parameters);
    }

    @Override
    public void tearDown(Parameters parameters, Map<String, String> values) throws Exception {
      calls.add("tearDown");
      tearDown.call(values);
    }

    @Override
    public void prepare(DroneContext context) throws Exception {
      drone = context.name();
      calls.add("prepare");
      prepare.call(context);
    }

    @Override
    public void cleanup() throws Exception {
      calls.add("cleanup");
      cleanup.call(drone);
    }
  }

  /** A body that only records a step, without which a run has a warning. */
  public static void step(Iteration iteration) {
    iteration.recordRequest("step", Duration.ZERO);
  }

  /** A body that waits until it is interrupted. */
  public static void waitForever(Iteration iteration) throws InterruptedException {
    iteration.pause(Duration.ofHours(1));
  }
}
