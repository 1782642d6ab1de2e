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
      print("cold", result.get("warmUp"));
    }
    print(hasWarmUp ? "warm" : "all", result.get("measured"));
  }

  private static void print(String part, JsonNode requests) {
    long succeeded = requests.get("succeeded").asLong();
    if (succeeded > 0) {
      System.out.println(part + " requests " + succeeded);
      for (String figure : new String[] {"p50", "p95", "p99", "max"}) {
        System.out.println(
            part + " " + figure + " " + requests.get("timesMs").get(figure).asDouble());
      }
    }
    System.out.println(part + " errors " + (requests.get("count").asLong() - succeeded));
  }
}
