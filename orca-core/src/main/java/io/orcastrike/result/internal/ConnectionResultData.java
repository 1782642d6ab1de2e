package io.orcastrike.result.internal;

import io.orcastrike.result.ConnectionResult;
import java.util.List;
import java.util.OptionalDouble;

/** The implementation of {@link ConnectionResult}. */
public record ConnectionResultData(
    String scenario,
    String protocol,
    long opened,
    long ended,
    long lost,
    OptionalDouble meanOpen,
    List<Reason> reasons)
    implements ConnectionResult {
  /** Copies the reasons. */
  public ConnectionResultData {
    reasons = List.copyOf(reasons);
  }
}
