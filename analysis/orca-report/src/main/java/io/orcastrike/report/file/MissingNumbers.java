package io.orcastrike.report.file;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.orcastrike.result.AffectedWrites;
import io.orcastrike.result.DroneHealth;
import io.orcastrike.result.DroneResult;
import io.orcastrike.result.LedgerResult;
import io.orcastrike.result.Rates;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * The numbers that are 0 in a report, and null in {@code result.json}, if they were not measured. A
 * script cannot tell such a 0 from a good result. Only zeros become null, so reading restores the
 * report exactly. The figures of an empty distribution are left to {@link ReportMapper}.
 */
final class MissingNumbers {
  private static final JsonNode ZERO = ReportMapper.tree(0L);
  private static final JsonNode ZERO_DOUBLE = ReportMapper.tree(0.0);
  private static final JsonNode NO_WRITES = ReportMapper.tree(AffectedWrites.NONE);

  private static final List<Group> GROUPS =
      List.of(
          new Group(
              Rates.class,
              result -> Stream.of(result.path("rates")),
              rates -> rates.path("seconds").asDouble() == 0,
              Map.of("planned", ZERO_DOUBLE, "started", ZERO_DOUBLE, "throughput", ZERO_DOUBLE)),
          new Group(
              LedgerResult.class,
              result -> elements(result, "ledgers"),
              ledger -> !ledger.path("failure").asText().isEmpty(),
              Map.of(
                  "found", ZERO,
                  "lost", NO_WRITES,
                  "duplicated", NO_WRITES,
                  "unexpected", NO_WRITES,
                  "recovered", NO_WRITES,
                  "resent", ZERO,
                  "unreported", ZERO,
                  "ignored", ZERO)),
          new Group(
              DroneResult.class,
              result -> elements(result, "drones"),
              drone -> !drone.path("state").asText().equals(DroneResult.State.COMPLETE.name()),
              Map.of("startSkewMicros", ZERO, "startSkewBoundMicros", ZERO)),
          new Group(
              DroneHealth.class,
              result -> elements(result, "drones").map(drone -> drone.path("health")),
              health -> true, // no drone has an empty heap
              Map.of("cpuShare", ZERO_DOUBLE, "gcShare", ZERO_DOUBLE, "heapMegabytes", ZERO)));

  /**
   * Fields of a type that are missing together.
   *
   * @param find returns the objects of that type in a result
   * @param mayBeMissing tells whether an object's zeros mean that nothing was measured
   * @param zeros what each field then holds in a report
   */
  private record Group(
      Class<?> type,
      Function<JsonNode, Stream<JsonNode>> find,
      Predicate<JsonNode> mayBeMissing,
      Map<String, JsonNode> zeros) {

    List<ObjectNode> in(JsonNode result) {
      return find.apply(result)
          .filter(JsonNode::isObject)
          .filter(mayBeMissing)
          .map(ObjectNode.class::cast)
          .toList();
    }

    boolean isAllZero(JsonNode object) {
      return zeros.entrySet().stream()
          .allMatch(zero -> zero.getValue().equals(object.get(zero.getKey())));
    }
  }

  private MissingNumbers() {}

  private static Stream<JsonNode> elements(JsonNode result, String array) {
    return StreamSupport.stream(result.path(array).spliterator(), false);
  }

  /** Replaces the zeros that stand for missing numbers in a result. */
  static void toNull(JsonNode result) {
    for (Group group : GROUPS) {
      for (ObjectNode object : group.in(result)) {
        if (group.isAllZero(object)) {
          group.zeros.keySet().forEach(object::putNull);
        }
      }
    }
  }

  /** Undoes {@link #toNull}. Any other null stays, and is an error when the result is read. */
  static void toZero(JsonNode result) {
    for (Group group : GROUPS) {
      for (ObjectNode object : group.in(result)) {
        group.zeros.forEach(
            (field, zero) -> {
              if (object.path(field).isNull()) {
                object.set(field, zero);
              }
            });
      }
    }
  }

  /** Tells whether a field of a type can become null. */
  static boolean includes(Class<?> type, String field) {
    return GROUPS.stream().anyMatch(group -> group.type == type && group.zeros.containsKey(field));
  }
}
