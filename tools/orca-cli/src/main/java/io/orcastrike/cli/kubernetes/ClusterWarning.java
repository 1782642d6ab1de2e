package io.orcastrike.cli.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Set;

/**
 * A warning event about one of a run's objects.
 *
 * @param object the name of the job or pod
 */
record ClusterWarning(String object, String reason, String message) {
  /** These repeat what {@link PodState#obstacle} says. */
  private static final Set<String> IN_POD_STATE =
      Set.of("FailedScheduling", "Failed", "BackOff", "InspectFailed", "ErrImageNeverPull");

  /** Picks a run's warnings from the warning events of its namespace. */
  static List<ClusterWarning> of(String run, JsonNode events) {
    return events
        .path("items")
        .valueStream()
        .map(
            event ->
                new ClusterWarning(
                    event.at("/involvedObject/name").asText(),
                    event.path("reason").asText(),
                    event.path("message").asText().replace("(combined from similar events): ", "")))
        .filter(each -> each.object.startsWith(run) && !IN_POD_STATE.contains(each.reason))
        .toList();
  }

  /** Tells whether a quota, a LimitRange or an admission policy rejected a pod. */
  boolean isRejection() {
    return reason.equals("FailedCreate");
  }

  String text() {
    return "%s: %s: %s".formatted(object, reason, message);
  }
}
