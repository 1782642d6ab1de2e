package io.orcastrike.elasticsearch.kibana;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.orcastrike.spi.ErrorMessage;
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
      older |= detail.isOfOlderKibana();
      if (lines.size() < SHOWN) {
        lines.add("%n    %s".formatted(detail.text()));
      }
    }
    int more = json.path("errors").size() - lines.size();
    String rest = more > 0 ? "%n    and %s more".formatted(more) : "";
    throw error(
        "Kibana imported %s of %s objects%s%s"
            .formatted(imported, sent, String.join("", lines), rest),
        where,
        older
            ? "this Kibana is older than 8.8"
            : "the space has objects of the same ids, or the credentials may not write all types",
        older ? "a newer Kibana" : "another space, or a role with all privileges on Dashboard");
  }

  private IOException refused(JsonNode json) {
    String message = quoted(json.path("message").asText(""));
    String detail = message.isEmpty() ? "" : ": " + message;
    if (json.path("status").isNumber()) {
      return error(
          "Elasticsearch answered, not Kibana (%s)".formatted(status),
          where,
          "the address is that of Elasticsearch, mostly port 9200",
          "the address of Kibana, mostly port 5601");
    }
    if (ImportError.isOfOlderKibana(message)) {
      return error(
          "Kibana is too old for these dashboards (%s%s)".formatted(status, detail),
          where,
          "it is older than 8.8",
          "a newer Kibana");
    }
    return switch (status) {
      case 401 ->
          error(
              "Kibana knows no such user or key (401%s)".formatted(detail),
              where,
              "no credentials, a wrong password, or an API key that is expired",
              "curl with the same credentials at /api/status");
      case 403 ->
          error(
              "the credentials may not import (403%s)".formatted(detail),
              where,
              "a role without Saved Objects Management, Dashboard or Data View Management",
              "a role with all privileges on these in the space");
      case 404 ->
          error(
              "there is no import at this address (404%s)".formatted(detail),
              where,
              "no such space, a base path that is missing, or no Kibana",
              "the address as a browser has it, up to /app or /s/");
      case 413 ->
          error(
              "the file is too large for something before Kibana (413)",
              where,
              "a proxy with a small limit, such as client_max_body_size",
              "the address of Kibana itself");
      case 502, 503, 504 ->
          error(
              "Kibana is not ready (%s%s)".formatted(status, detail),
              where,
              "it starts, or cannot reach its Elasticsearch",
              "it again in a minute");
      default -> unknown(detail);
    };
  }

  private IOException unknown(String detail) {
    if (status >= 300 && status < 400) {
      return error(
          "the address leads elsewhere (%s)".formatted(status),
          where,
          "a login page before Kibana, http where it should be https, or a missing base path; it "
              + "leads to "
              + quoted(location.replaceFirst("\\?.*", "")),
          "that address");
    }
    return detail.isEmpty()
        ? error(
            "the answer is not Kibana's (%s): %s".formatted(status, quoted(body)),
            where,
            "another web server, or a page before Kibana",
            "to open the address in a browser on this machine")
        : error(
            "Kibana refused the import (%s%s)".formatted(status, detail),
            where,
            "a version of Kibana that these dashboards were not made for",
            "to import by hand what orca kibana export prints");
  }

  private JsonNode json() {
    try {
      return new ObjectMapper().readTree(body);
    } catch (JsonProcessingException e) {
      return MissingNode.getInstance();
    }
  }

  private static IOException error(String what, Object where, String cause, String remedy) {
    return new IOException(ErrorMessage.of(what, where, cause, remedy));
  }

  /** Returns the start of a text from the network, in one line and without control characters. */
  static String quoted(String text) {
    String line = text.replaceAll("[\\p{Cntrl}\\s]+", " ").strip();
    return line.length() > MAX_QUOTED ? line.substring(0, MAX_QUOTED) + "…" : line;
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
        case "conflict" -> "conflict: it is there already and was not replaced";
        case "ambiguous_conflict" ->
            "ambiguous_conflict: it could be any of " + named(error.path("destinations"));
        case "missing_references" ->
            "missing_references: it needs " + named(error.path("references"));
        case "unsupported_type" -> "unsupported_type: this Kibana does not import this type";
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
    boolean isOfOlderKibana() {
      return isOfOlderKibana(reason);
    }

    static boolean isOfOlderKibana(String message) {
      return message.contains(NEWER);
    }
  }
}
