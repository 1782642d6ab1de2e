package io.orcastrike.importer.internal.read;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.orcastrike.api.internal.BasicAuth;
import io.orcastrike.api.internal.PercentEncoding;
import io.orcastrike.api.internal.TextFiles;
import io.orcastrike.shaded.jackson.databind.JsonNode;
import io.orcastrike.shaded.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads a HAR file, in which browsers and Playwright record HTTP traffic. */
public final class Har {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Pattern UNPAIRED_SURROGATE = Pattern.compile("\\p{Cs}");

  /** Stands for a URL that cannot be parsed. */
  private static final URI INVALID = URI.create("http://invalid");

  /** The default of the client's {@code maxBody}. */
  private static final long MAX_BODY = 10_000_000;

  private final List<Exchange> exchanges = new ArrayList<>();
  private final Set<Field> cookiesSet = new HashSet<>();

  private Har() {}

  /**
   * Returns all exchanges in start order; one without a response has no positive status. An entry
   * that cannot be read has a {@linkplain Exchange#defect defect}, since the test may not need it.
   *
   * @throws IOException if it is not a HAR
   */
  public static List<Exchange> read(Path file) throws IOException {
    Har har = new Har();
    HarFile.read(file, har::add);
    return har.exchanges.stream()
        .sorted(Comparator.comparingLong(Exchange::startedAt))
        .map(har::withScriptCookies)
        .toList();
  }

  private void add(JsonNode entry, int index) {
    cookiesSet.addAll(cookiesSetBy(entry.path("response")));
    if (entry.at("/request/url").asText().matches("(?s)(http|ws)s?://.*")
        && !entry.at("/request/method").asText().equals("CONNECT")) { // a proxy records its tunnels
      exchanges.add(exchange(entry, index));
    }
  }

  private Exchange withScriptCookies(Exchange each) {
    return ExchangeBuilder.builder(each)
        .scriptCookies(
            Stream.of(each.header("Cookie").split(";", -1))
                .map(Har::cookie)
                .filter(cookie -> !cookie.name().isEmpty() && !cookiesSet.contains(cookie))
                .toList())
        .build();
  }

  private Exchange exchange(JsonNode entry, int index) {
    JsonNode content = entry.at("/response/content");
    Map<String, String> headers = responseHeaders(entry.at("/response/headers"));
    headers.putIfAbsent("Content-Type", content.path("mimeType").asText());
    ExchangeBuilder exchange =
        ExchangeBuilder.builder()
            .method(entry.at("/request/method").asText())
            .uri(INVALID)
            .finalUri(INVALID)
            .headers(Map.of())
            .content(RecordedBody.NONE)
            .differences(List.of())
            .responder(Responder.of(entry))
            .isHttp2(usesVersion(entry, 2) || usesVersion(entry, 3))
            .status(entry.at("/response/status").asInt())
            .responseHeaders(headers)
            .startedAt(exchanges.isEmpty() ? 0 : exchanges.getLast().startedAt());
    try {
      addRequest(entry, exchange);
      exchange = ExchangeBuilder.builder(HttpSyntax.enforce(exchange.build()));
    } catch (IOException | DateTimeException | ArithmeticException | IllegalArgumentException e) {
      // The entry's URL may hold a credential anywhere.
      exchange.defect("log.entries[%s]: %s".formatted(index, e.getMessage()));
    }
    Exchange known = exchange.build();
    boolean isLarge = size(content) > MAX_BODY;
    String text = isLarge || known.isStatic() ? "" : text(content);
    boolean isMedia = content.path("mimeType").asText().matches("(image|font|video|audio)/.*");
    return exchange
        .responseContent(new ResponseBody(text, known.uri(), isLarge))
        .receivedUuids(
            Uuids.in(
                text.isEmpty() && !isMedia ? text(content) : text,
                entry.at("/response/headers").toString()))
        .build();
  }

  /** Begins with what decides whether a test needs the entry. */
  private static void addRequest(JsonNode entry, ExchangeBuilder exchange) throws IOException {
    List<String> differences = new ArrayList<>();
    JsonNode request = withoutUnpairedSurrogates(entry.path("request"), differences);
    String address = request.path("url").asText().replaceFirst("(?s)#.*", "");
    URI uri = Exchange.parseUri(address);
    if (uri.getRawAuthority() == null) {
      throw new IllegalArgumentException("the URL has no host");
    }
    Map<String, String> sent = requestHeaders(request.path("headers"), address);
    exchange.method(request.path("method").asText()).headers(sent);
    exchange.uri(uri).finalUri(uri).address(address);
    long begin =
        OffsetDateTime.parse(entry.path("startedDateTime").asText()).toInstant().toEpochMilli();
    long end = begin + Math.max(0, entry.path("time").asLong());
    long download = Math.clamp(entry.at("/timings/receive").asLong(), 0, Math.max(0, end - begin));
    exchange.startedAt(begin).answeredAt(end - download).endedAt(end);
    exchange.content(HarBody.read(request.path("postData"), sent, differences));
    if (usesVersion(entry, 3)) {
      differences.add("recorded over HTTP/3, which the test does not speak");
    }
    exchange.differences(differences);
    if (Stream.of(entry.path("request").toString(), entry.at("/response/content/text").asText())
        .anyMatch(text -> text.codePoints().anyMatch(each -> each == TextFiles.INVALID))) {
      throw new IOException("invalid UTF-8; save the file as UTF-8");
    }
  }

  /** No encoding has bytes for half a character; browsers send the replacement character. */
  private static JsonNode withoutUnpairedSurrogates(JsonNode request, List<String> differences)
      throws IOException {
    Matcher unpaired = UNPAIRED_SURROGATE.matcher(request.toString());
    if (!unpaired.find()) {
      return request;
    }
    differences.add("unpaired surrogates are sent as U+FFFD");
    return JSON.readTree(unpaired.replaceAll("\uFFFD"));
  }

  /** Browsers write a version as h2, HTTP/2 or http/2.0. */
  private static boolean usesVersion(JsonNode entry, int major) {
    return Stream.of("/request/httpVersion", "/response/httpVersion")
        .anyMatch(field -> entry.at(field).asText().matches("(?i)(h|http/)" + major + "\\b.*"));
  }

  private static Map<String, String> requestHeaders(JsonNode recorded, String address) {
    Map<String, String> headers = Headers.newMap();
    for (JsonNode header : recorded) {
      String value = header.path("value").asText();
      if (!ISO_8859_1.newEncoder().canEncode(value)) {
        value = new String(value.getBytes(UTF_8), ISO_8859_1);
      }
      Headers.add(headers, header.path("name").asText(), value);
    }
    Matcher inUrl = Exchange.LOGIN.matcher(address);
    if (inUrl.find()) {
      byte[] login = PercentEncoding.decodeIfValid(inUrl.group(2)).getBytes(UTF_8);
      headers.putIfAbsent("Authorization", BasicAuth.header(login));
    }
    return headers;
  }

  /** Reads {@code name=value}, without any attributes after it. */
  private static Field cookie(String text) {
    String[] parts = text.split(";", 2)[0].split("=", 2);
    return new Field(parts[0].strip(), parts.length == 1 ? "" : parts[1].strip());
  }

  /** Firefox records all cookies of a response in one header, on separate lines. */
  private static List<Field> cookiesSetBy(JsonNode response) {
    List<Field> cookies = new ArrayList<>();
    for (JsonNode header : response.path("headers")) {
      if (header.path("name").asText().equalsIgnoreCase("Set-Cookie")) {
        header.path("value").asText().lines().map(Har::cookie).forEach(cookies::add);
      }
    }
    return cookies;
  }

  private static Map<String, String> responseHeaders(JsonNode recorded) {
    Map<String, String> headers = Headers.newMap();
    recorded.forEach(each -> headers.put(each.path("name").asText(), each.path("value").asText()));
    return headers;
  }

  private static long size(JsonNode content) {
    long length = content.path("text").asText().length();
    return Math.max(content.path("size").asLong(), isBase64(content) ? length / 4 * 3 : length);
  }

  private static boolean isBase64(JsonNode content) {
    return content.path("encoding").asText().equals("base64");
  }

  private static String text(JsonNode content) {
    String text = content.path("text").asText();
    if (isBase64(content)) {
      try {
        return new String(Base64.getDecoder().decode(text.replaceAll("[\r\n]", "")), UTF_8);
      } catch (IllegalArgumentException _) {
        // Firefox marks some plain texts as Base64.
      }
    }
    return UNPAIRED_SURROGATE.matcher(text).replaceAll("\uFFFD");
  }
}
