package io.orcastrike.spi;

import io.orcastrike.api.Experimental;
import io.orcastrike.api.Selector;
import io.orcastrike.result.CostResult;
import io.orcastrike.result.Fault;
import io.orcastrike.result.Finding;
import io.orcastrike.result.Profile;
import io.orcastrike.result.RequestLocation;
import io.orcastrike.result.StatementResult;
import io.orcastrike.result.TargetSeries;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Explains a run from what its {@linkplain Probe probes} have recorded. The module {@code
 * orca-probes} has one, which also reads the series of your own probes.
 *
 * <p>Implementations are found with {@link java.util.ServiceLoader}, and each run with probes gets
 * new instances. A probe that collects more than numbers, such as stack traces, {@linkplain
 * Probe.Recorder#analysis asks for that instance} and stores them there. Probes do so on their own
 * threads, and one that hangs may still do so during {@link #analyze}.
 */
@Experimental
public interface Analysis {
  /**
   * Returns the additions to the run's report. Called on the leader's thread after the probes have
   * stopped, so it must not block. It cannot change the verdict, and an exception becomes a
   * warning.
   */
  Result analyze(Run run);

  /**
   * The measurements of a run.
   *
   * @param load the slots after the warm-up, in order
   * @param series of all probes, with a point for each slot; they include the warm-up
   * @param failed the {@linkplain LoadSlot#parts parts} in which a threshold on time or throughput
   *     failed or was undecided. {@link Selector#ALL} stands for any other such threshold. The
   *     value is the lowest limit on a request's time that the part broke, in seconds, or infinity
   *     if it broke none
   * @param waits the names of the requests that are waits for a message
   * @param countedUntil for the name of each cost, the second of the run at which counting ended
   */
  @Experimental
  record Run(
      List<LoadSlot> load,
      List<TargetSeries> series,
      Map<Selector, Double> failed,
      Set<String> waits,
      List<CostResult> costs,
      Map<String, Double> countedUntil) {}

  /** Additions to a run's report. Each component is added to the report's part of the same name. */
  @Experimental
  record Result(
      List<Finding> findings,
      List<RequestLocation> requestLocations,
      List<Profile> profiles,
      List<StatementResult> statements,
      List<Fault> faults) {}
}
