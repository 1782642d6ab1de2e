package io.orcastrike.benchmarks.peers.orca;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;

/** Prints what a result of Orca says of its requests, as the comparison wants it. */
public final class ReportedTimes {
  private ReportedTimes() {}

  /** Runs it; the arguments are a {@code result.json} and the work that was done. */
  public static void main(String... arguments) throws IOException {
    JsonNode result = new ObjectMapper().readTree(Path.of(arguments[0]).toFile());
    boolean hasWarmUp = arguments[1].equals("constant") || arguments[1].startsWith("users-");
    if (hasWarmUp) {
      print("cold", result, true);
    }
    print(hasWarmUp ? "warm" : "all", result, false);
  }

  private static void print(String part, JsonNode result, boolean warmUp) {
    long errors = 0;
    for (JsonNode series : result.get("series")) {
      if (series.at("/key/kind").asText().equals("ALL_REQUESTS")
          && series.at("/key/warmUp").asBoolean() == warmUp) {
        if (series.at("/key/outcome").asText().equals("SUCCEEDED")) {
          print(part, series);
        } else {
          errors += series.at("/serviceMs/count").asLong();
        }
      }
    }
    System.out.println(part + " errors " + errors);
  }

  private static void print(String part, JsonNode succeeded) {
    // Looping users have no due times, so no response time.
    JsonNode times =
        succeeded.get(succeeded.at("/responseMs/count").asLong() > 0 ? "responseMs" : "serviceMs");
    System.out.println(part + " requests " + succeeded.at("/serviceMs/count").asLong());
    for (String figure : new String[] {"p50", "p95", "p99", "max"}) {
      System.out.println(part + " " + figure + " " + times.get(figure).asDouble());
    }
  }
}
