package io.orcastrike.plugin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The {@code result.json} that a run is about to write. An exit code alone proves nothing: a test
 * can halt its JVM with 0.
 */
final class ResultFile {
  private final Path file;
  private final JsonNode earlierRun;

  /** Call before the run, so that an earlier run's file is not taken for the new one. */
  ResultFile(Path folder) {
    file = folder.resolve("result.json");
    earlierRun = runId(read());
  }

  /** Returns why the build must fail, or empty if the run passed. */
  Optional<String> failure(int exitCode) {
    JsonNode result = read();
    if (runId(result).equals(earlierRun) || !result.path("verdict").isTextual()) {
      return Optional.of(
          "Orca exited with code %s and wrote no result. See its output above."
              .formatted(exitCode));
    }
    String verdict = result.path("verdict").asText();
    String report = " Report: " + file.resolveSibling("report.html");
    if (!verdict.equals("PASSED")) {
      String reasons =
          result
              .path("reasons")
              .valueStream()
              .map(JsonNode::asText)
              .collect(Collectors.joining("; "));
      return Optional.of(
          "Load test %s: %s.%s".formatted(verdict.replace('_', ' '), reasons, report));
    }
    if (!result.path("complete").asBoolean()) {
      return Optional.of("The load test's result is incomplete." + report);
    }
    if (exitCode != 0) {
      return Optional.of(
          "The load test passed its thresholds, but Orca exited with code %s: %s.%s"
              .formatted(exitCode, explain(exitCode), report));
    }
    return Optional.empty();
  }

  private static String explain(int exitCode) {
    return switch (exitCode) {
      case 99 -> "the run is worse than its baseline";
      case 98 -> "the run cannot be compared with its baseline";
      default -> "see its output above";
    };
  }

  private static JsonNode runId(JsonNode result) {
    return result.path("info").path("runId");
  }

  private JsonNode read() {
    try {
      return new ObjectMapper().readTree(file.toFile());
    } catch (IOException e) {
      return MissingNode.getInstance(); // absent or truncated
    }
  }
}
