package io.orcastrike.result.internal;

import io.orcastrike.result.ConnectionResult;
import java.util.List;

/** The implementation of {@link ConnectionResult}. */
public record ConnectionResultData(
    String scenario, String protocol, long opened, long ended, long lost, List<Reason> reasons)
    implements ConnectionResult {
  /** Copies the reasons. */
  public ConnectionResultData {
    reasons = List.copyOf(reasons);
  }
}
