package io.orcastrike.importer;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Reads a HAR file, in which browsers and Playwright record HTTP traffic. */
final class Har {
  private static final ObjectMapper JSON = new ObjectMapper();

  private Har() {}

  /**
   * Returns all exchanges that had a response, in start order.
   *
   * @throws IOException if it is not a HAR
   */
  static List<Exchange> read(Path file) throws IOException {
    JsonNode entries = JSON.readTree(file.toFile()).at("/log/entries");
    if (!entries.isArray()) {
      throw new IOException("not a HAR file: \"log.entries\" is missing");
    }
    List<Exchange> exchanges = new ArrayList<>();
    for (JsonNode entry : entries) {
      String url = entry.at("/request/url").asText();
      if (url.matches("(http|ws)s?://.*") && entry.at("/response/status").asInt() > 0) {
        try {
          exchanges.add(exchange(entry, url));
        } catch (DateTimeException | IllegalArgumentException e) {
          throw new IOException("invalid entry for %s: %s".formatted(url, e.getMessage()), e);
        }
      }
    }
    exchanges.sort(Comparator.comparingLong(Exchange::startedAt));
    return exchanges;
  }

  private static Exchange exchange(JsonNode entry, String url) {
    JsonNode request = entry.path("request");
    JsonNode response = entry.path("response");
    URI uri = Exchange.parseUri(url.replaceFirst("#.*", ""));
    Instant begin = OffsetDateTime.parse(entry.path("startedDateTime").asText()).toInstant();
    Map<String, String> headers = fields(response.path("headers"));
    headers.putIfAbsent("Content-Type", response.at("/content/mimeType").asText());
    return ExchangeBuilder.builder()
        .method(request.path("method").asText())
        .uri(uri)
        .headers(fields(request.path("headers")))
        .body(request.at("/postData/text").asText())
        .status(response.path("status").asInt())
        .answered(uri)
        .responseHeaders(headers)
        .responseBody(text(response.path("content")))
        .startedAt(begin.toEpochMilli())
        .endedAt(begin.toEpochMilli() + Math.max(0, entry.path("time").asLong()))
        .build();
  }

  private static Map<String, String> fields(JsonNode headers) {
    Map<String, String> fields = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    headers.forEach(field -> fields.put(field.path("name").asText(), field.path("value").asText()));
    return fields;
  }

  private static String text(JsonNode content) {
    String text = content.path("text").asText();
    return content.path("encoding").asText().equals("base64")
        ? new String(Base64.getDecoder().decode(text), StandardCharsets.UTF_8)
        : text;
  }
}
