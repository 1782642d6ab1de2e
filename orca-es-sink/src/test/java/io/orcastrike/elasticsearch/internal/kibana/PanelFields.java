package io.orcastrike.elasticsearch.internal.kibana;

import com.fasterxml.jackson.databind.JsonNode;
import io.orcastrike.elasticsearch.Schema;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The fields that a Kibana panel uses, with those of its dashboard's controls and filters.
 *
 * <p>A field counts wherever its name occurs, so that no way of using one is missed. {@link
 * DashboardLint} finds names that are no field.
 *
 * @param index the pattern of the indices that the panel searches
 */
public record PanelFields(String panel, String index, Set<String> fields) {
  private static final Pattern NAME = Pattern.compile("[@\\w.]+");

  /** Returns the fields of every exported panel that searches. */
  public static List<PanelFields> all() {
    ImportFile file = ImportFile.of(DashboardFiles.kibana());
    List<PanelQuery> queries = KibanaQueries.of(file);
    List<PanelFields> all = new ArrayList<>();
    for (JsonNode dashboard : file.ofType("dashboard")) {
      for (JsonNode panel : ImportFile.panels(dashboard)) {
        Set<String> fields = fields(parts(file, dashboard, panel));
        queries.stream()
            .filter(query -> query.dashboard().equals(ImportFile.title(dashboard)))
            .filter(query -> query.panel().equals(panel.path("title").asText()))
            .forEach(query -> all.add(new PanelFields(query.toString(), query.index(), fields)));
      }
    }
    return all;
  }

  private static List<JsonNode> parts(ImportFile file, JsonNode dashboard, JsonNode panel) {
    List<JsonNode> parts = new ArrayList<>();
    parts.add(panel.path("embeddableConfig"));
    parts.add(dashboard.at("/attributes/controlGroupInput"));
    parts.add(dashboard.at("/attributes/kibanaSavedObjectMeta"));
    String name = panel.path("panelIndex").asText() + ":" + panel.path("panelRefName").asText();
    ImportFile.reference(dashboard, name)
        .flatMap(reference -> file.find("search", reference.path("id").asText()))
        .ifPresent(parts::add);
    return parts;
  }

  private static Set<String> fields(List<JsonNode> parts) {
    return NAME.matcher(parts.toString())
        .results()
        .map(MatchResult::group)
        .filter(name -> Schema.type(name).isPresent())
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
