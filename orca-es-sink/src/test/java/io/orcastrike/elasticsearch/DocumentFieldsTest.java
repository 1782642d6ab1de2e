package io.orcastrike.elasticsearch;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.orcastrike.elasticsearch.internal.Datasets;
import io.orcastrike.elasticsearch.internal.Fields;
import io.orcastrike.fixtures.Disrupted;
import io.orcastrike.fixtures.Outcomes;
import io.orcastrike.result.Progress;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.internal.ConnectionResultData;
import io.orcastrike.result.internal.ProgressData;
import io.orcastrike.result.internal.RunReportData;
import io.orcastrike.testkit.SampleReports;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The documents have exactly the fields that {@link Schema} lists. */
@Timeout(300)
@Tag("machine")
class DocumentFieldsTest {
  private static final ObjectMapper JSON = new ObjectMapper();

  /** A metadata field, which no query names. */
  private static final String DOC_COUNT = "_doc_count";

  /** The types that a template may leave to the first document that has the field. */
  private static final Set<Schema.Type> DETECTED =
      Set.of(Schema.Type.KEYWORD, Schema.Type.BOOLEAN, Schema.Type.LONG, Schema.Type.DOUBLE);

  @Test
  void fieldsOfARealRunAreInTheSchema() {
    List<JsonNode> documents = new ArrayList<>(RealRun.shared().events());
    for (String dataset : List.of("series", "swarm", "drone", "target", "summary")) {
      documents.addAll(RealRun.shared().documents(dataset));
    }

    assertThat(documents).hasSizeGreaterThan(50).allSatisfy(DocumentFieldsTest::assertFits);
  }

  @Test
  void fieldsOfARunWithLossesAndBreachesAreInTheSchema() {
    assertThat(madeUp()).hasSizeGreaterThan(20).allSatisfy(DocumentFieldsTest::assertFits);
  }

  @Test
  void writesAFailedThresholdOnlyOnceItsPeriodIsFinal() {
    RunReport report = SampleReports.failed();
    EventDocuments events =
        new EventDocuments(new RunDocuments(report.info(), new DataStreams("test")));
    Progress failing =
        ProgressData.toBuilder(SampleReports.progress(report, 20))
            .thresholds(report.thresholds())
            .build();

    assertThat(actions(events.since(failing))).doesNotContain("threshold-crossed");
    assertThat(actions(events.ended(report))).contains("threshold-crossed");
  }

  @Test
  void writesADisruptionAtOnceAndItsRecoveryAtTheEnd() {
    RunReport report = Disrupted.run(SampleReports.passed(), "restart");
    EventDocuments events =
        new EventDocuments(new RunDocuments(report.info(), new DataStreams("test")));

    assertThat(actions(events.since(SampleReports.progress(report, 7))))
        .contains("disruption-began")
        .doesNotContain("recovered");
    assertThat(events.ended(report))
        .map(DocumentFieldsTest::json)
        .filteredOn(event -> event.get("orca").has("disruption"))
        .map(event -> event.get("@timestamp").asText() + event.at("/orca/disruption"))
        .containsExactly(
            report.info().startedAt().plusSeconds(6) + "{\"name\":\"restart\",\"recovery_s\":4}");
  }

  @Test
  void everyFieldOfTheSchemaIsWritten() {
    Map<String, Set<String>> unwritten = new TreeMap<>();
    Schema.datasets()
        .forEach((dataset, fields) -> unwritten.put(dataset, new TreeSet<>(fields.keySet())));
    for (JsonNode document : madeUp()) {
      unwritten.get(dataset(document)).removeAll(fields(document).keySet());
    }

    assertThat(unwritten).allSatisfy((_, fields) -> assertThat(fields).isEmpty());
  }

  @Test
  void summarizesConnectionsByScenarioAndProtocol() {
    assertThat(madeUp())
        .filteredOn(document -> document.at("/orca/summary/kind").asText().equals("connections"))
        .map(document -> document.at("/orca/scenario").asText() + document.at("/orca/connections"))
        .containsExactly("buy{\"protocol\":\"sse\",\"opened\":9,\"ended\":1,\"lost\":4}");
  }

  @Test
  void templatesMapFieldsToTheirTypes() {
    IndexTemplates templates = new IndexTemplates(Set.of());
    Map<String, JsonNode> mapped = new HashMap<>();
    templates
        .all()
        .forEach(
            (name, template) -> mapped.put(name, template.at("/template/mappings/properties")));
    assertThat(mapped).containsOnlyKeys(IndexTemplates.METRICS, IndexTemplates.LOGS);
    Set<String> used = new HashSet<>();
    Schema.datasets()
        .forEach(
            (dataset, fields) -> {
              boolean logs = dataset.equals(Datasets.EVENT);
              JsonNode mapping = mapped.get(logs ? IndexTemplates.LOGS : IndexTemplates.METRICS);
              fields.forEach(
                  (field, type) -> {
                    String path = "/" + field.replace(".", "/properties/");
                    String kept = mapping.at(path).path("type").asText();
                    used.add(field);
                    if (!kept.isEmpty() || !DETECTED.contains(type)) {
                      assertThat(kept).as(dataset + ": " + field).isIn(type.mappings());
                    }
                  });
            });

    assertThat(mapped.values())
        .allSatisfy(mapping -> assertThat(used).containsAll(leaves(mapping, "")));
  }

  private static List<String> leaves(JsonNode properties, String before) {
    List<String> leaves = new ArrayList<>();
    properties
        .properties()
        .forEach(
            property -> {
              String name = before + property.getKey();
              JsonNode below = property.getValue().path("properties");
              if (below.isMissingNode()) {
                leaves.add(name);
              } else {
                leaves.addAll(leaves(below, name + "."));
              }
            });
    return leaves;
  }

  private static List<JsonNode> madeUp() {
    RunReport report =
        RunReportData.toBuilder(Disrupted.run(Deliveries.probed(SampleReports.failed()), "restart"))
            .connections(
                List.of(
                    new ConnectionResultData(
                        "buy", "sse", 9, 1, 4, OptionalDouble.empty(), List.of())))
            .build();
    RunDocuments run = new RunDocuments(report.info(), new DataStreams("test"));
    List<Document> documents = new ArrayList<>();
    IntervalDocuments intervals = new IntervalDocuments(run);
    Deliveries.recorded(report).forEach(interval -> documents.addAll(intervals.of(interval)));
    EventDocuments events = new EventDocuments(run);
    documents.add(events.started());
    documents.addAll(events.since(SampleReports.progress(report, 20)));
    documents.addAll(events.ended(report));
    documents.add(events.concluded(Outcomes.worse(report)));
    documents.add(new SummaryDocuments(run, report).concluded(Outcomes.worse(report)));
    documents.addAll(new SummaryDocuments(run, report).all());
    report.targetSeries().forEach(series -> documents.addAll(TargetDocuments.of(run, series)));
    return documents.stream().map(DocumentFieldsTest::json).toList();
  }

  private static List<String> actions(List<Document> events) {
    return events.stream().map(event -> json(event).at("/event/action").asText()).toList();
  }

  private static JsonNode json(Document document) {
    try {
      return JSON.readTree(document.body());
    } catch (JsonProcessingException e) {
      throw new AssertionError(document.body(), e);
    }
  }

  private static void assertFits(JsonNode document) {
    Map<String, Schema.Type> known = Schema.datasets().get(dataset(document));
    fields(document)
        .forEach(
            (field, value) -> {
              if (!field.equals(DOC_COUNT) && !field.startsWith(Fields.LABELS + ".")) {
                assertThat(known).containsKey(field);
                assertThat(fits(known.get(field), value))
                    .as("%s, %s, is %s", field, value, known.get(field))
                    .isTrue();
              }
            });
  }

  private static boolean fits(Schema.Type type, JsonNode value) {
    return switch (type) {
      case DATE -> value.isTextual() && !Instant.parse(value.asText()).equals(Instant.EPOCH);
      case KEYWORD, TEXT -> value.isTextual();
      case BOOLEAN -> value.isBoolean();
      case LONG -> value.isIntegralNumber();
      // A whole one where the template says that it is none.
      case DOUBLE -> value.isFloatingPointNumber();
      case HISTOGRAM -> value.has("values") && value.has("counts");
    };
  }

  private static String dataset(JsonNode document) {
    return document.at("/data_stream/dataset").asText();
  }

  /** Returns the fields by their whole names; a histogram is one. */
  private static Map<String, JsonNode> fields(JsonNode document) {
    Map<String, JsonNode> fields = new TreeMap<>();
    add(fields, "", (ObjectNode) document);
    return fields;
  }

  private static void add(Map<String, JsonNode> fields, String before, ObjectNode object) {
    for (Map.Entry<String, JsonNode> property : object.properties()) {
      String name = before + property.getKey();
      if (property.getValue() instanceof ObjectNode below && !below.has("counts")) {
        add(fields, name + ".", below);
      } else {
        fields.put(name, property.getValue());
      }
    }
  }
}
