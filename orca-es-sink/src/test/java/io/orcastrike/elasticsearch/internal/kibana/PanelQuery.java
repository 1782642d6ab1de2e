package io.orcastrike.elasticsearch.internal.kibana;

import com.fasterxml.jackson.databind.JsonNode;
import io.orcastrike.elasticsearch.Schema;
import java.util.List;
import java.util.function.Predicate;

/**
 * The search that a panel sends: {@code POST /{index}/_search} with the body, without the time
 * range and the selections in the controls.
 */
public record PanelQuery(String dashboard, String panel, String index, JsonNode body) {

  /** Returns the queries of all panels that have one. */
  public static List<PanelQuery> all() {
    return KibanaQueries.of(ImportFile.of(DashboardFiles.kibana()));
  }

  /** Returns whether it can be answered only where histograms are a type of fields. */
  public boolean needsHistograms() {
    return body.findValues("field").stream()
        .map(JsonNode::asText)
        .anyMatch(inAnyDataset(Schema.Type.HISTOGRAM));
  }

  private static Predicate<String> inAnyDataset(Schema.Type type) {
    return field ->
        Schema.datasets().values().stream().anyMatch(fields -> fields.get(field) == type);
  }

  @Override
  public String toString() {
    return dashboard + " / " + panel;
  }
}
