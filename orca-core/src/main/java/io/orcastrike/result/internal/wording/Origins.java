package io.orcastrike.result.internal.wording;

import io.orcastrike.api.Target;
import java.util.stream.Stream;

/** Reads the origins by which a result names the services that a run called. */
public final class Origins {
  private Origins() {}

  /** Returns the host and port of an origin, if it has them. */
  public static Stream<Target> address(String origin) {
    try {
      return Stream.of(Target.of(origin));
    } catch (IllegalArgumentException _) {
      return Stream.empty(); // masked, or not an address
    }
  }
}
