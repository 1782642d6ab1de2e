package io.orcastrike.elasticsearch.internal.kibana;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.orcastrike.core.internal.text.ForeignText;
import java.io.IOException;
import java.net.URI;

/**
 * The response to an import. Status 200 means only that the file was read.
 *
 * @param location where a redirect leads; else empty
 */
record ImportResponse(URI where, int status, String location, String body) {
  private static final int MAX_QUOTED = 1_000;

  /**
   * Returns how many objects were imported.
   *
   * @param sent how many there should be
   * @throws IOException if it is another number; it gives the status and the server's own message
   */
  int objects(int sent) throws IOException {
    JsonNode json = json();
    JsonNode imported = json.path("successCount");
    if (json.path("success").asBoolean() && imported.asInt() == sent) {
      return sent;
    }
    String message = json.path("message").asText(body);
    if (imported.isNumber()) {
      message = "imported %s of %s objects %s".formatted(imported, sent, json.path("errors"));
    } else if (!location.isEmpty()) {
      message = "redirected to " + location.replaceFirst("\\?.*", "");
    }
    throw new IOException("HTTP %s from %s: %s".formatted(status, where, quoted(message)));
  }

  private JsonNode json() {
    try {
      return new ObjectMapper().readTree(body);
    } catch (JsonProcessingException _) {
      return MissingNode.getInstance();
    }
  }

  /** Returns the start of a text from the network, in one line and without control characters. */
  static String quoted(String text) {
    return ForeignText.line(
        text, same -> same, MAX_QUOTED); // the installer masks the whole message
  }
}
