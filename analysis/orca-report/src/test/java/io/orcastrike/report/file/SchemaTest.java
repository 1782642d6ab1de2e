package io.orcastrike.report.file;

import static org.assertj.core.api.Assertions.assertThat;

import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.orcastrike.fixtures.Checkout;
import io.orcastrike.report.compare.Comparison;
import io.orcastrike.report.compare.Conclusion;
import io.orcastrike.report.internal.capacity.CapacitySearchResult;
import io.orcastrike.report.internal.file.CapacityJson;
import io.orcastrike.report.internal.file.ComparisonJson;
import io.orcastrike.report.internal.file.ReportMapper;
import io.orcastrike.result.Answer;
import io.orcastrike.result.Deliveries;
import io.orcastrike.result.RunInfo;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.TargetMetric;
import io.orcastrike.result.TargetSeries;
import io.orcastrike.result.internal.RunReportData;
import io.orcastrike.shaded.jackson.databind.JsonNode;
import io.orcastrike.shaded.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The published schemas are those of the records; {@code -Dgolden=write} regenerates them. */
@Tag("slow")
class SchemaTest {
  private static final Path DOCS = Checkout.file("docs/reference");

  private static void check(String name, ObjectNode schema) throws IOException {
    Path file = DOCS.resolve(name);
    String text = ReportMapper.text(schema);
    if ("write".equals(System.getProperty("golden"))) {
      Files.writeString(file, text);
    }
    assertThat(Files.readString(file)).isEqualTo(text);
  }

  private static Schema schema(String name) throws IOException {
    JsonNode schema = ReportMapper.JSON.readTree(DOCS.resolve(name).toFile());
    close(schema);
    return SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
        .getSchema(schema.toString());
  }

  /** Forbids keys that are not described. */
  private static void close(JsonNode schema) {
    schema.forEach(SchemaTest::close);
    if (schema instanceof ObjectNode object && object.path("properties").isObject()) {
      object.put("additionalProperties", false);
    }
  }

  static ObjectNode resultSchema() throws IOException {
    Map<String, Class<?>> others = new LinkedHashMap<>();
    others.put("exitCode", int.class);
    others.put("answer", Answer.class);
    others.put("deliveries", Deliveries.class);
    return SchemaOfRecords.of(
        ResultJson.schema(), "The result of a load test", RunReport.class, others);
  }

  @Test
  void matchesResultSchema() throws IOException {
    check("result.schema.json", resultSchema());
    TargetSeries series =
        new TargetSeries(
            new TargetMetric("jvm", "threads", TargetMetric.Kind.WAITING, "waiting"),
            List.of(new TargetSeries.Point(0, 1, 2.5, 3)));
    List<RunReport> reports = new ArrayList<>(List.of(Reports.unmeasured()));
    reports.add(RunReportData.toBuilder(Reports.full()).targetSeries(List.of(series)).build());
    for (int seed = 0; seed < 20; seed++) {
      reports.add(RandomReports.of(seed));
    }
    for (RunReport report : reports) {
      String text = ResultJson.text(Conclusion.of(report, Reports.deliveries()));
      assertThat(schema("result.schema.json").validate(text, InputFormat.JSON)).isEmpty();
    }
  }

  static ObjectNode capacitySchema() throws IOException {
    return SchemaOfRecords.of(
        CapacityJson.SCHEMA,
        "The highest load at which a load test passed its thresholds",
        CapacitySearchResult.class,
        Map.of());
  }

  @Test
  void matchesCapacitySchema() throws IOException {
    check("capacity.schema.json", capacitySchema());
    String text = CapacityJson.text(CapacityJsonTest.result());
    assertThat(schema("capacity.schema.json").validate(text, InputFormat.JSON)).isEmpty();
  }

  @Test
  void matchesComparisonSchema() throws IOException {
    check("comparison.schema.json", comparisonSchema());
  }

  static ObjectNode comparisonSchema() throws IOException {
    Map<String, Class<?>> others = new LinkedHashMap<>();
    others.put("exitCode", int.class);
    others.put("headline", String.class);
    others.put("before", RunInfo.class);
    others.put("after", RunInfo.class);
    return SchemaOfRecords.of(
        ComparisonJson.SCHEMA, "What changed between two runs", Comparison.class, others);
  }
}
