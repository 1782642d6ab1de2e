package io.orcastrike.elasticsearch;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.orcastrike.elasticsearch.internal.Fields;
import io.orcastrike.elasticsearch.internal.kibana.PanelFields;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Whether the fields that Kibana's panels use exist before any document has had them. */
class DashboardFieldsTest {
  private static final List<PanelFields> PANELS = PanelFields.all();

  @Test
  void findsFieldsOfColumnsFiltersControlsAndSavedSearches() {
    assertThat(fields("Orca: run overview / Outcomes"))
        .contains(Fields.COUNT, Fields.SERIES_KIND, Fields.RUN, Fields.TIMESTAMP);
    assertThat(fields("Orca: compare runs / Iteration time, all percentiles by run (exact)"))
        .contains(Fields.TIME_MS);
    assertThat(fields("Orca: errors / Events")).contains(Fields.LOG_LEVEL);
  }

  @Test
  void templatesDeclareEveryFieldOfAPanelWithTheTypeOfItsValues() {
    assertThat(PANELS)
        .allSatisfy(
            panel -> {
              JsonNode properties = template(panel.index()).at("/template/mappings/properties");
              for (String field : panel.fields()) {
                String path = "/" + field.replace(".", "/properties/") + "/type";
                assertThat(properties.at(path).asText()).as(field).isIn(mappings(field));
              }
            });
  }

  /** Kibana learns the fields of a data view from the field capabilities API. */
  @Test
  @Tag("machine")
  @Timeout(300)
  void serverKnowsEveryFieldOfAPanelBeforeADocumentHasIt() throws Exception {
    RestApi api = RestApi.any();
    boolean histograms = ElasticsearchSetup.of(api.server()).install().histograms();
    String namespace = Deliveries.namespace();
    for (String stream : new DataStreams(namespace).all()) {
      api.post("/" + stream + "/_doc", "{\"@timestamp\":\"2026-01-01T00:00:00Z\"}");
    }

    assertThat(PANELS)
        .allSatisfy(
            panel -> {
              JsonNode known = api.get("/" + panel.index() + namespace + "/_field_caps?fields=*");
              for (String field : panel.fields()) {
                if (histograms || !field.equals(Fields.TIME_MS)) {
                  assertThat(known.path("fields").path(field).findValuesAsText("type"))
                      .as(field)
                      .singleElement()
                      .isIn(mappings(field));
                }
              }
            });
  }

  private static Set<String> fields(String name) {
    return PANELS.stream()
        .filter(each -> each.panel().equals(name))
        .findAny()
        .orElseThrow()
        .fields();
  }

  private static JsonNode template(String index) {
    String name = index.startsWith("logs-") ? IndexTemplates.LOGS : IndexTemplates.METRICS;
    return new IndexTemplates(Set.of()).all().get(name);
  }

  private static List<String> mappings(String field) {
    return Schema.type(field).orElseThrow().mappings();
  }
}
