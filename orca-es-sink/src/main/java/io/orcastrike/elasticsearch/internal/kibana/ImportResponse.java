package io.orcastrike.elasticsearch.internal.kibana;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.orcastrike.api.internal.ErrorMessage;
import io.orcastrike.core.internal.text.ForeignText;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;

/**
 * The response to an import. Status 200 means only that the file was read.
 *
 * @param location where a redirect leads; else empty
 */
record ImportResponse(URI where, int status, String location, String body) {
  private static final int SHOWN = 10;
  private static final int MAX_QUOTED = 300;

  /**
   * Returns how many objects were imported.
   *
   * @param sent how many there should be
   * @throws IOException if it is another number
   */
  int objects(int sent) throws IOException {
    JsonNode json = json();
    if (status == 200 && json.path("success").isBoolean()) {
      return counted(json, sent);
    }
    throw refused(json);
  }

  private int counted(JsonNode json, int sent) throws IOException {
    int imported = json.path("successCount").asInt();
    if (json.path("success").asBoolean() && imported == sent) {
      return imported;
    }
    List<String> lines = new ArrayList<>();
    boolean older = false;
    for (JsonNode error : json.path("errors")) {
      ImportError detail = ImportError.of(error);
      older |= detail.indicatesOldKibana();
      if (lines.size() < SHOWN) {
        lines.add("%n    %s".formatted(detail.text()));
      }
    }
    int more = json.path("errors").size() - lines.size();
    String rest = more > 0 ? "%n    and %s more".formatted(more) : "";
    throw error(
        "Kibana imported %s of %s objects%s%s"
            .formatted(imported, sent, String.join("", lines), rest),
        older
            ? "this Kibana is older than 8.9"
            : "the space has objects with the same IDs, or the user cannot write all object types",
        older ? "a newer Kibana" : "another space, or a role with all privileges on Dashboard");
  }

  private IOException refused(JsonNode json) {
    String message = quoted(json.path("message").asText(""));
    String detail = message.isEmpty() ? "" : ": " + message;
    if (json.path("status").isNumber()) {
      return error(
          "the server is Elasticsearch, not Kibana (%s)".formatted(status),
          "the address points to Elasticsearch (usually port 9200)",
          "the Kibana address (usually port 5601)");
    }
    if (ImportError.indicatesOldKibana(message)) {
      return error(
          "Kibana is too old for these dashboards (%s%s)".formatted(status, detail),
          "it is older than 8.9",
          "a newer Kibana");
    }
    return switch (status) {
      case 401 ->
          error(
              "Kibana rejected the credentials (401%s)".formatted(detail),
              "no credentials, a wrong password, or an expired API key",
              "curl with the same credentials at /api/status");
      case 403 ->
          error(
              "not authorized to import dashboards (403%s)".formatted(detail),
              "a role without Saved Objects Management, Dashboard or Data View Management",
              "a role with all privileges on these features in the space");
      case 404 ->
          error(
              "import API not found (404%s)".formatted(detail),
              "an unknown space, a missing base path, or a server other than Kibana",
              "the address shown in your browser, up to /app or /s/");
      case 413 ->
          error(
              "request too large for a proxy in front of Kibana (413)",
              "a proxy with a small limit, such as client_max_body_size",
              "connecting to Kibana directly");
      case 502, 503, 504 ->
          error(
              "Kibana is not ready (%s%s)".formatted(status, detail),
              "Kibana is starting, or cannot reach Elasticsearch",
              "again in a minute");
      default -> unknown(detail);
    };
  }

  private IOException unknown(String detail) {
    if (status >= 300 && status < 400) {
      return error(
          "the request was redirected (%s)".formatted(status),
          "a login page in front of Kibana, http instead of https, or a missing base path;"
              + " redirected to "
              + quoted(location.replaceFirst("\\?.*", "")),
          "that address");
    }
    return detail.isEmpty()
        ? error(
            "the response is not from Kibana (%s): %s".formatted(status, quoted(body)),
            "another web server, or a login page in front of Kibana",
            "opening the address in a browser on this machine")
        : error(
            "Kibana rejected the import (%s%s)".formatted(status, detail),
            "an unsupported Kibana version",
            "importing the output of orca kibana export manually");
  }

  private JsonNode json() {
    try {
      return new ObjectMapper().readTree(body);
    } catch (JsonProcessingException e) {
      return MissingNode.getInstance();
    }
  }

  private IOException error(String what, String cause, String remedy) {
    return new IOException(ErrorMessage.of(what, where, cause, remedy));
  }

  /** Returns the start of a text from the network, in one line and without control characters. */
  static String quoted(String text) {
    return ForeignText.line(
        text, same -> same, MAX_QUOTED); // the installer masks the whole message
  }

  /** Why one object was not imported, as Kibana says it and in plain words. */
  private record ImportError(String object, String reason) {
    private static final String NEWER = "more recent version of Kibana";

    static ImportError of(JsonNode error) {
      JsonNode title = error.path("meta").path("title");
      String name = (title.isTextual() ? title : error.path("id")).asText();
      return new ImportError(
          "%s \"%s\"".formatted(error.path("type").asText(), name), reason(error.path("error")));
    }

    private static String reason(JsonNode error) {
      String type = error.path("type").asText();
      return switch (type) {
        case "conflict" -> "conflict: already exists and was not replaced";
        case "ambiguous_conflict" ->
            "ambiguous_conflict: matches " + named(error.path("destinations"));
        case "missing_references" ->
            "missing_references: requires " + named(error.path("references"));
        case "unsupported_type" -> "unsupported_type: not supported by this Kibana version";
        default -> type + ": " + error.path("message").asText("no reason was given");
      };
    }

    private static String named(JsonNode objects) {
      List<String> names = new ArrayList<>();
      for (JsonNode each : objects) {
        names.add((each.path("type").asText("") + " " + each.path("id").asText()).strip());
      }
      return String.join(", ", names);
    }

    String text() {
      return quoted(object + ": " + reason);
    }

    /** Returns whether the object needs a newer Kibana. */
    boolean indicatesOldKibana() {
      return indicatesOldKibana(reason);
    }

    static boolean indicatesOldKibana(String message) {
      return message.contains(NEWER);
    }
  }
}
