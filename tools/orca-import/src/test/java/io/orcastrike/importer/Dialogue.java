package io.orcastrike.importer;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Requests, each followed by its response. Two headers of a request describe its entry instead:
 * {@code _at: 100-300} has its start and end in milliseconds, and {@code _by} is {@code cache},
 * {@code worker}, or the source of a worker's response.
 */
record Dialogue(List<Message> messages) {
  /** When a recording begins. */
  static final Instant START = Instant.parse("2026-12-21T10:00:00Z");

  /** Begins a body that is recorded as an array of fields, not as text. */
  private static final String PARAMS = "params=";

  private static final Pattern PLACEHOLDER = Pattern.compile("\\$([A-Z])");

  /** A request or a response; the head is a method and an address, or a status. */
  record Message(String head, Map<String, String> headers, String body) {
    private static Message parse(String line, Map<String, String> values) {
      String[] parts =
          line.replace("$HTML", "Content-Type: text/html")
              .replace("$JSON", "Content-Type: application/json")
              .replace("$FORM", "Content-Type: application/x-www-form-urlencoded")
              .split(" \\| ", -1);
      Map<String, String> headers = new LinkedHashMap<>();
      String body = "";
      for (String part : List.of(parts).subList(1, parts.length)) {
        if (part.matches("[\\w$-]+: .*")) {
          String[] header = part.split(": ", 2);
          headers.put(fill(header[0], values), fill(header[1], values));
        } else {
          body = fill(part, values);
        }
      }
      return new Message(fill(parts[0], values), headers, body);
    }

    private ObjectNode addTo(ObjectNode entry, String name, String bodyName) {
      ObjectNode node = entry.putObject(name);
      ArrayNode all = node.putArray("headers");
      headers.forEach(
          (key, value) -> {
            if (!key.matches("_at|_by")) {
              all.addObject().put("name", key).put("value", value);
            }
          });
      if (body.startsWith(PARAMS)) {
        node.putObject(bodyName)
            .putRawValue("params", new RawValue(body.substring(PARAMS.length())));
      } else {
        node.putObject(bodyName).put("text", body);
      }
      return node;
    }
  }

  /**
   * Reads one message per line, with headers and a body after each " | ".
   *
   * @param values for placeholders such as {@code $S}, by their letters
   */
  static Dialogue parse(String lines, Map<String, String> values) {
    return new Dialogue(lines.lines().map(line -> Message.parse(line, values)).toList());
  }

  /** Replaces the placeholders in a text, but not those in their values. */
  static String fill(String text, Map<String, String> values) {
    return PLACEHOLDER
        .matcher(text)
        .replaceAll(found -> Matcher.quoteReplacement(values.get(found.group(1))));
  }

  /** Reads a dialogue with the recorded session {@code $S}, id {@code $N}, password {@code $P}. */
  static Dialogue recorded(String lines) {
    return parse(lines, Map.of("S", "0ldSession0123456", "N", "417", "P", "hunter"));
  }

  /**
   * Writes a HAR file.
   *
   * @param origin is put before each address
   */
  Path save(Path file, String origin) throws IOException {
    ObjectNode har = new ObjectMapper().createObjectNode();
    ArrayNode entries = har.putObject("log").putArray("entries");
    for (int i = 0; i < messages.size(); i += 2) {
      Message request = messages.get(i);
      String[] at = request.headers().getOrDefault("_at", "0-0").split("-", 2);
      long start = Long.parseLong(at[0]);
      ObjectNode entry =
          entries
              .addObject()
              .put("startedDateTime", START.plusMillis(start).toString())
              .put("time", Long.parseLong(at[1]) - start);
      String[] head = request.head().split(" ", 2);
      request
          .addTo(entry, "request", "postData")
          .put("method", head[0])
          .put("url", origin + head[1]);
      Message response = messages.get(i + 1);
      ObjectNode answer =
          response.addTo(entry, "response", "content").put("status", response.head());
      String by = request.headers().getOrDefault("_by", "");
      if (by.equals("cache")) {
        entry.put("_fromCache", "disk");
      } else if (!by.isEmpty()) {
        answer
            .put("_fetchedViaServiceWorker", true)
            .put("_serviceWorkerResponseSource", by.replace("worker", ""));
      }
    }
    return Files.write(file, new ObjectMapper().writeValueAsBytes(har));
  }
}
