package io.orcastrike.api.client;

import io.orcastrike.api.Experimental;

/**
 * A call that the test has begun to build. {@link ClientIteration#built} returns it.
 *
 * <p>Safe for use by many threads. Only Orca implements this interface.
 */
@Experimental
public interface BuiltCall {
  /**
   * Reports that the client begins to send the call, whether or not that succeeds. May be repeated.
   */
  void sent();
}
