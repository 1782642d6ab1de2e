package io.orcastrike.api;

import java.util.Map;

/**
 * A load test. Implement this interface to define a {@link Plan}.
 *
 * <p>It needs a public constructor without parameters. The leader and each drone get their own
 * instance, so fields are never shared between drones.
 *
 * <p>Used by one thread at a time, except that scenario bodies run on many virtual threads at once.
 */
@FunctionalInterface
public interface LoadTest {

  /**
   * Returns the plan to run. The leader and every drone call this with the same parameters and must
   * get the same plan; a drone whose plan differs is refused.
   *
   * <p>It is called before the other methods, and may keep parameters in fields for them. It must
   * have no other side effects.
   *
   * @throws InvalidPlanException from {@link Plan.Builder#build()}, naming every mistake
   * @throws ParameterException if a parameter is missing or has the wrong type
   */
  Plan plan(Parameters parameters);

  /**
   * Prepares the target, once per run, on the leader, after the run has reserved its drones and
   * before they {@linkplain #prepare prepare}. A run that never gets its drones calls neither this
   * method nor {@link #tearDown}.
   *
   * <p>It runs on a virtual thread, which is interrupted after 10 minutes, or if the run is
   * stopped. The interrupt closes any socket that the thread waits for, so let {@code tearDown}
   * open its own connection. If this method has not ended 30 seconds later, {@code tearDown} begins
   * anyway, with a warning.
   *
   * @return values for every drone's {@link DroneContext#values()} and for {@link #tearDown}; at
   *     most 32 KB in all, and never a secret. For more data, see {@link Feeder#fromSetUp}.
   * @throws Exception if setup fails; the run then ends before any load, and {@link #tearDown} is
   *     still called
   */
  default Map<String, String> setUp(Parameters parameters) throws Exception {
    return Map.of();
  }

  /**
   * Cleans up after {@link #setUp}, once per run, on the leader, whatever the outcome. It is called
   * on the object that {@code setUp} was called on, before the drones are released to other runs.
   * It is not called when the leader's process is killed. It is interrupted after 2 minutes, or if
   * the run is aborted meanwhile, as by a second Ctrl-C. The result is still written.
   *
   * @param values what {@code setUp} returned, empty when it failed
   * @throws Exception if cleanup fails; this is reported as a warning and does not change the
   *     result
   */
  default void tearDown(Parameters parameters, Map<String, String> values) throws Exception {}

  /**
   * Prepares this drone, once per run, before it joins. Open clients and connection pools here. The
   * drone closes those that were opened with {@code open(drone)} or given to {@link
   * DroneContext#closeAtEnd}.
   *
   * @throws Exception if preparation fails; this drone then stays out of the run, and the reason is
   *     reported
   */
  default void prepare(DroneContext context) throws Exception {}

  /**
   * Cleans up on a drone, once per run, even if {@link #prepare} failed. Most tests need none. It
   * is called after the users' state is closed, while the drone's {@linkplain
   * DroneContext#closeAtEnd resources} are still open, so it can delete what the load created,
   * except what a {@link Ledger} or a final check must still find.
   *
   * <p>It is interrupted after two minutes, and the leader waits for it before it calls {@link
   * #tearDown}. The limit is 10 s from the start of the call if the load did not end normally, or
   * if the run is stopped or aborted during the call. Such a run counts as stopped or aborted, even
   * if its load was complete.
   *
   * @throws Exception if cleanup fails; this is reported as a warning and does not change the
   *     result
   */
  default void cleanup() throws Exception {}
}
