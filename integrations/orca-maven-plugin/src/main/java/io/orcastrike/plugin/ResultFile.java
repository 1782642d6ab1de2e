package io.orcastrike.plugin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The {@code result.json} that a run is about to write. An exit code alone proves nothing: a test
 * can halt its JVM with 0.
 */
final class ResultFile {
  private static final int USAGE = 2;
  private static final String USAGE_HINT =
      " In Maven, choose a test with -Dorca.test=com.acme.ShopTest, pass other options with"
          + " -Dorca.args, and run mvn deploy before orca:lead.";

  private final Path file;
  private final JsonNode earlierRun;

  /** Call before the run, so that an earlier run's file is not taken for the new one. */
  ResultFile(Path folder) {
    file = folder.resolve("result.json");
    earlierRun = runId(read());
  }

  /**
   * Returns why the build must fail, or empty if the run passed. If the run wrote nothing, an
   * earlier run's files get the suffix {@code .earlier}, so that a CI server does not publish them.
   */
  Optional<String> failure(int exitCode) throws IOException {
    JsonNode result = read();
    if (runId(result).equals(earlierRun) || !result.path("verdict").isTextual()) {
      renameEarlierFiles();
      return Optional.of(
          "Orca exited with code %s and wrote no result. See its output above.%s"
              .formatted(exitCode, exitCode == USAGE ? USAGE_HINT : ""));
    }
    String verdict = result.path("verdict").asText();
    String report = " Report: " + file.resolveSibling("report.html");
    List<String> undelivered =
        result.at("/deliveries/failures").valueStream().map(JsonNode::asText).toList();
    if (!verdict.equals("PASSED")) {
      Stream<String> ofLoad =
          result
              .path("reasons")
              .valueStream()
              .flatMap(reason -> Stream.of("text", "explanation", "advice").map(reason::path))
              .map(part -> part.asText(""))
              .filter(text -> !text.isEmpty());
      String reasons =
          Stream.concat(ofLoad, undelivered.stream()).collect(Collectors.joining("; "));
      return Optional.of(
          "Load test %s: %s.%s".formatted(verdict.replace('_', ' '), reasons, report));
    }
    if (!undelivered.isEmpty()) {
      return Optional.of(
          "The load test passed, but %s.%s".formatted(String.join("; ", undelivered), report));
    }
    if (exitCode != 0) {
      return Optional.of(
          "The load test passed its thresholds, but Orca exited with code %s: %s.%s"
              .formatted(exitCode, explain(exitCode), report));
    }
    return Optional.empty();
  }

  private void renameEarlierFiles() throws IOException {
    for (String name :
        List.of(
            "result.json",
            "report.html",
            "junit.xml",
            "summary.md",
            "profile-slow.collapsed",
            "profile-fast.collapsed")) {
      Path earlier = file.resolveSibling(name);
      if (Files.exists(earlier)) {
        Files.move(
            earlier, file.resolveSibling(name + ".earlier"), StandardCopyOption.REPLACE_EXISTING);
      }
    }
  }

  private static String explain(int exitCode) {
    return switch (exitCode) {
      case 99 -> "the run is worse than its baseline (-Dorca.baselineAccept accepts it)";
      case 98 -> "the run cannot be compared with its baseline (-Dorca.baselineAccept accepts it)";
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
