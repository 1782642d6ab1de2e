package io.orcastrike.samples.embedded;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The JSON body of a request to start a run.
 *
 * @param test a name of the application's own, or Maven coordinates
 * @param parameters of the test
 * @param drones how many drones share the load; 1 by default
 */
record RunRequest(String test, @Nullable Map<String, String> parameters, @Nullable Integer drones) {
  RunRequest {
    if (test == null || test.isBlank()) {
      throw new IllegalArgumentException("missing test, for example {\"test\": \"echo\"}");
    }
  }

  Map<String, String> parametersOrNone() {
    return parameters == null ? Map.of() : parameters;
  }

  int dronesOrOne() {
    return drones == null ? 1 : drones;
  }
}
