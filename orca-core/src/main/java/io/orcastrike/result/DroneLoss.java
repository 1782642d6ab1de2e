package io.orcastrike.result;

import io.orcastrike.api.Experimental;
import java.time.Duration;

/**
 * A drone that was lost during a run.
 *
 * <p>Immutable. Only Orca implements it, and later versions may add methods.
 */
@Experimental
public interface DroneLoss {
  /** Returns its name. */
  String drone();

  /** Returns when the leader declared it lost, in whole seconds from the start of the run. */
  Duration at();

  /** Returns why, in plain words. */
  String reason();
}
