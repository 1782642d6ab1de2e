package io.orcastrike.cli.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.OptionalInt;
import java.util.Set;

/**
 * The state of a run's pod.
 *
 * @param phase Pending, Running, Succeeded or Failed
 * @param obstacle why it is not started or was killed, in the cluster's words; empty: nothing is
 *     wrong
 * @param lacksImage whether its image cannot be pulled
 * @param exitCode of its container, once it has ended
 */
record PodState(
    String name,
    boolean isLeader,
    String phase,
    String obstacle,
    boolean lacksImage,
    OptionalInt exitCode) {
  private static final Set<String> USUAL = Set.of("ContainerCreating", "PodInitializing");
  private static final Set<String> NO_IMAGE =
      Set.of("ImagePullBackOff", "ErrImageNeverPull", "InvalidImageName");

  static PodState of(JsonNode pod) {
    JsonNode container = pod.at("/status/containerStatuses/0/state");
    JsonNode ended = container.path("terminated").path("exitCode");
    return new PodState(
        pod.at("/metadata/name").asText(),
        pod.at("/metadata/labels/app.kubernetes.io~1component").asText().equals("leader"),
        pod.at("/status/phase").asText(),
        obstacle(pod, container),
        NO_IMAGE.contains(container.at("/waiting/reason").asText()),
        ended.isInt() ? OptionalInt.of(ended.asInt()) : OptionalInt.empty());
  }

  private static String obstacle(JsonNode pod, JsonNode container) {
    for (JsonNode condition : pod.at("/status/conditions")) {
      if (condition.path("type").asText().equals("PodScheduled")
          && condition.path("status").asText().equals("False")) {
        return "unschedulable: " + condition.path("message").asText();
      }
    }
    if (container.at("/terminated/reason").asText().equals("OOMKilled")) {
      return "OOMKilled: it exceeded its memory limit; raise it with --pod-limits memory=2Gi";
    }
    JsonNode waiting = container.path("waiting");
    String reason = waiting.path("reason").asText();
    return reason.isEmpty() || USUAL.contains(reason)
        ? ""
        : (reason + ": " + waiting.path("message").asText()).replaceAll(": $", "");
  }

  boolean isPending() {
    return phase.equals("Pending");
  }

  boolean hasEnded() {
    return phase.equals("Succeeded") || phase.equals("Failed");
  }
}
