package io.orcastrike.elasticsearch;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.elasticsearch.client.ResponseException;

/**
 * The data streams that a server already has. A template does not change them: it gives its
 * retention only to a new data stream, and its mapping only to a new backing index.
 */
final class ExistingStreams {
  private static final String ALL = "metrics-orca.*,logs-orca.*";

  /** Unlike the two requests below, this needs no privilege on the indices. */
  private static final String STATE =
      "/_cluster/state/metadata/"
          + ALL
          + "?filter_path="
          + "metadata.data_stream.data_stream.*.lifecycle,"
          + "metadata.data_stream.data_stream.*.indices.index_name,"
          + "metadata.indices.*.state,"
          + "metadata.indices.*.mappings._doc.dynamic_templates.fractions";

  private static final String STREAMS = "/_data_stream/" + ALL;

  /** The first filter keeps an index in the response even if it lacks Orca's mapping. */
  static final String MAPPINGS =
      "/"
          + ALL
          + "/_mapping?filter_path="
          + "*.mappings._data_stream_timestamp,*.mappings.dynamic_templates.fractions";

  private static final Pattern NAME =
      Pattern.compile("(metrics-orca\\.\\w+|logs-orca\\.event)-[a-z0-9._]+");

  private final ElasticsearchConnection connection;
  private final JsonNode indices;
  private final SortedMap<String, JsonNode> streams = new TreeMap<>();

  /** Data streams that one request changes. All namespaces would not fit into its path. */
  private record Group(String namespace, Retention retention) {}

  /** Reads the data streams of all namespaces. */
  ExistingStreams(ElasticsearchConnection connection) throws IOException {
    this.connection = connection;
    JsonNode state = connection.get(STATE);
    if (state.isMissingNode()) { // as on Elastic Cloud Serverless
      for (JsonNode stream : connection.get(STREAMS).path("data_streams")) {
        streams.put(stream.path("name").asText(), stream);
      }
      indices = connection.get(MAPPINGS);
    } else {
      JsonNode all = state.at("/metadata/data_stream/data_stream");
      all.fieldNames().forEachRemaining(name -> streams.put(name, all.get(name)));
      indices = state.at("/metadata/indices");
    }
    streams.keySet().removeIf(NAME.asMatchPredicate().negate());
  }

  /** Returns warnings that name the data streams with a wrong mapping, and their repair. */
  List<String> checkMappings() {
    StringBuilder rollovers = new StringBuilder();
    StringBuilder deletions = new StringBuilder();
    streams.forEach(
        (name, stream) -> {
          List<String> backing = stream.path("indices").findValuesAsText("index_name");
          for (String index : backing) {
            if (indices.has(index) && indices.get(index).findValue("fractions") == null) {
              deletions.append("\n  DELETE /").append(index);
              if (index.equals(backing.getLast())) {
                rollovers.append("\n  POST /%s/_rollover".formatted(name));
              }
            }
          }
        });
    List<String> warnings = new ArrayList<>();
    if (!rollovers.isEmpty()) {
      warnings.add(
          "these data streams have the wrong mapping, because they were created without Orca's"
              + " templates. To repair them for later runs, send:"
              + rollovers);
    }
    if (!deletions.isEmpty()) {
      warnings.add(
          "these indices hold results with the wrong mapping, which the dashboards may fail to"
              + " read. If you still have the folders of those runs, delete the indices, and send"
              + " the runs again with orca sink replay:"
              + deletions);
    }
    return warnings;
  }

  /**
   * Compares each data stream's retention with the right one.
   *
   * @param extend whether a shorter retention is replaced
   * @return a warning for each that still differs, with the request that changes it
   * @throws SetupException if the server refuses to replace one
   */
  List<String> checkRetention(Retention right, boolean extend) throws IOException {
    List<String> warnings = new ArrayList<>();
    List<String> failures = new ArrayList<>();
    for (Map.Entry<Group, List<String>> group : groups().entrySet()) {
      Retention actual = group.getKey().retention();
      String path = "/_data_stream/%s/_lifecycle".formatted(String.join(",", group.getValue()));
      String state = "existing data streams keep results %s, not %s".formatted(actual, right);
      String request = "\n  PUT %s %s".formatted(path, right.lifecycle());
      if (right.isShorterThan(actual)) {
        warnings.add(state + ". To change that, which deletes older results, send:" + request);
      } else if (actual.isShorterThan(right) && !extend) {
        warnings.add(state + ". To change that, send:" + request);
      } else if (actual.isShorterThan(right)) {
        try {
          connection.put(path, right.lifecycle());
        } catch (ResponseException e) {
          int status = RequestError.of(e).status();
          String remedy = status == 403 ? "grant manage_data_stream_lifecycle, or " : "";
          failures.add(
              "%s. The server refused to change that (%s); %ssend this request yourself:%s"
                  .formatted(state, status, remedy, request));
        }
      }
    }
    if (!failures.isEmpty()) {
      throw new SetupException(String.join("\n", failures));
    }
    return warnings;
  }

  private Map<Group, List<String>> groups() {
    Map<Group, List<String>> groups = new LinkedHashMap<>();
    streams.forEach(
        (name, stream) -> {
          String namespace = name.substring(name.lastIndexOf('-') + 1);
          Group group = new Group(namespace, Retention.of(stream.path("lifecycle")));
          groups.computeIfAbsent(group, _ -> new ArrayList<>()).add(name);
        });
    return groups;
  }
}
