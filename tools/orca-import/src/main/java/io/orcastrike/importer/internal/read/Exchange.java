package io.orcastrike.importer.internal.read;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.orcastrike.importer.internal.read.RecordedBody.InFile;
import io.orcastrike.importer.internal.read.RecordedBody.Inline;
import io.orcastrike.importer.internal.read.RecordedBody.Multipart;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLEncoder;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.FormElement;
import org.jspecify.annotations.Nullable;

/**
 * A request and its response, as recorded.
 *
 * @param address the URL exactly as recorded, since a {@link URI} cannot hold every query
 * @param headers the request headers, case-insensitive
 * @param content the body of the request
 * @param curl the settings of a curl command; null if the request was recorded
 * @param isHttp2 whether it was sent by HTTP/2, or by HTTP/3, to which that comes closest
 * @param scriptCookies the cookies that it sends although no response has set them to these values
 * @param responder what gave the page its response
 * @param isConditional whether a test must ask if an earlier response of the visit is still valid
 * @param differences what the recording has lost of the request
 * @param finalUri where the response came from, after redirects
 * @param isRedirected whether a redirect has turned it into a GET
 * @param responseHeaders also case-insensitive
 * @param responseContent the body of the response
 * @param receivedUuids the UUIDs in the response, even if its text is not kept, as that of a script
 * @param startedAt when it was sent, in milliseconds of the epoch
 * @param answeredAt when the first response to it began, from which on other calls may depend on it
 * @param endedAt when the response was complete
 * @param poll how it was repeated until this response came; null if it was sent once
 * @param defect why its entry in a HAR cannot be read, so that it is incomplete; otherwise null
 */
@RecordBuilder
public record Exchange(
    String method,
    URI uri,
    String address,
    Map<String, String> headers,
    RecordedBody content,
    @Nullable CurlSettings curl,
    boolean isHttp2,
    List<Field> scriptCookies,
    Responder responder,
    boolean isConditional,
    List<String> differences,
    int status,
    URI finalUri,
    boolean isRedirected,
    Map<String, String> responseHeaders,
    ResponseBody responseContent,
    Set<String> receivedUuids,
    long startedAt,
    long answeredAt,
    long endedAt,
    @Nullable Poll poll,
    @Nullable String defect) {
  private static final List<String> STATIC_TYPES =
      List.of("image/", "font/", "video/", "audio/", "text/css", "javascript", "application/font");
  private static final String STATIC_NAMES =
      ".*\\.(css|js|mjs|map|png|jpe?g|gif|svg|webp|ico|woff2?|ttf|mp3|mp4|webm)";

  /** The start of a URL, and the login that follows it. */
  static final Pattern LOGIN = Pattern.compile("^((?:\\w+:)?//)([^/?#]*)@");

  private static final Pattern NOT_IN_URI =
      Pattern.compile(
          "(?<origin>^\\w+://[^/?#]*)|[^!-~]|[\"<>\\\\^`{|}\\[\\]]|%(?!\\p{XDigit}{2})");

  /** Makes header names case-insensitive. */
  public Exchange {
    headers = Headers.copyOf(headers);
    responseHeaders = Headers.copyOf(responseHeaders);
  }

  /** Returns scheme, host and port. */
  public String origin() {
    return origin(uri);
  }

  /** Unlike {@link URI#getHost}, also returns a name with an underscore. */
  static String host(URI uri) {
    return String.valueOf(uri.getRawAuthority()).replaceFirst(":\\d*$", "");
  }

  /** Returns scheme, host and port of an address. */
  public static String origin(URI uri) {
    return uri.getScheme() + "://" + uri.getRawAuthority();
  }

  /**
   * Parses a URL without its login, escaping characters that browsers allow but {@link URI}
   * rejects.
   *
   * @throws IllegalArgumentException if it is invalid; the message does not quote it
   */
  static URI parseUri(String address) {
    String escaped =
        NOT_IN_URI
            .matcher(LOGIN.matcher(address).replaceFirst("$1"))
            .replaceAll(
                found ->
                    found.group("origin") != null
                        ? "$0"
                        : URLEncoder.encode(found.group(), UTF_8).replace("+", "%20"));
    try {
      return new URI(escaped);
    } catch (URISyntaxException e) {
      throw new IllegalArgumentException("invalid URL: " + e.getReason()); // e quotes the query
    }
  }

  /** Returns a copy with one more way in which a test differs from the recording. */
  Exchange withDifference(String difference) {
    return ExchangeBuilder.builder(this)
        .differences(Stream.concat(differences.stream(), Stream.of(difference)).toList())
        .build();
  }

  /** Returns the UUIDs that it sends. A test does not send the {@code Referer}. */
  public Set<String> sentUuids() {
    Map<String, String> sent = Headers.copyOf(headers);
    sent.remove("Referer");
    return Uuids.in(uri.toString(), body(), sent.toString());
  }

  /** Returns the fields of the query. */
  public List<Field> query() {
    return Field.parse(uri.getRawQuery());
  }

  /** Returns a header of the request; empty if there is none. */
  public String header(String name) {
    return headers.getOrDefault(name, "");
  }

  /** Returns the body of the request as text. A multipart form is URL-encoded like any other. */
  public String body() {
    return switch (content) {
      case Inline inline -> inline.text();
      case InFile _ -> "";
      case Multipart form -> form.urlEncoded();
    };
  }

  /** Returns the fields of the form in the request's body; none if it has no form. */
  public List<Field> form() {
    return Field.parse(content instanceof Multipart || sends("urlencoded") ? body() : "");
  }

  /** Tells whether the recording lacks a multipart body. Chromium omits one that has a file. */
  public boolean lacksParts() {
    return content instanceof Multipart form && form.parts().isEmpty();
  }

  /** Tells whether the request may change something. */
  public boolean isWrite() {
    return !method.matches("GET|HEAD|OPTIONS");
  }

  /** Tells whether a response was recorded; a curl command has none. */
  public boolean hasResponse() {
    return !responseHeaders.isEmpty();
  }

  /** Returns where the response redirects to; empty if it does not, or not to a web address. */
  public Optional<URI> location() {
    String location = responseHeaders.get("Location");
    if (status / 100 != 3 || location == null) {
      return Optional.empty();
    }
    String path = location.startsWith("?") ? finalUri.getRawPath() : "";
    try {
      return Optional.of(finalUri.resolve(parseUri(path + location))).filter(to -> !to.isOpaque());
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  /** Returns the response as text; empty if there was none, or the recording left it out. */
  public String responseBody() {
    return responseContent.text();
  }

  /** Returns the response as HTML, which the caller must not change. */
  public Document page() {
    return responseContent.page();
  }

  /** Returns a link of the response that leads to an address, as the page has written it. */
  public Optional<String> linkTo(URI address) {
    return isPage()
        ? Optional.ofNullable(responseContent.links().get(comparable(address.toString())))
        : Optional.empty();
  }

  /** Returns a URL decoded and without its fragment, so that its spellings are equal. */
  public static String comparable(String url) {
    int fragment = url.indexOf('#');
    return Field.decode(fragment < 0 ? url : url.substring(0, fragment));
  }

  /** Returns the names of the fields in which the response asks for a password. */
  public List<String> passwordInputs() {
    return isPage()
        ? page().select("input[type=password]").stream().map(each -> each.attr("name")).toList()
        : List.of();
  }

  /** Returns the name of the last text field before the password, for each form that has both. */
  public List<String> userInputs() {
    List<FormElement> forms = isPage() ? page().forms() : List.of();
    return forms.stream()
        .map(form -> form.select("input"))
        .filter(inputs -> inputs.is("[type=password]"))
        .flatMap(
            inputs ->
                inputs.stream()
                    .takeWhile(each -> !each.is("[type=password]"))
                    .filter(each -> each.attr("type").matches("(?i)|text|email|tel"))
                    .reduce((_, later) -> later)
                    .stream())
        .map(each -> each.attr("name"))
        .toList();
  }

  /** Tells whether the response goes on for as long as the page is open. */
  boolean isStream() {
    return status == 101 || responseType().contains("event-stream");
  }

  /** Tells whether it is an image, a script or the like. */
  boolean isStatic() {
    String type = responseType();
    return method.equals("GET")
        && (STATIC_TYPES.stream().anyMatch(type::contains)
            || String.valueOf(uri.getPath()).toLowerCase(Locale.ROOT).matches(STATIC_NAMES));
  }

  boolean hasCredentials() {
    return headers.containsKey("Cookie")
        || headers.containsKey("Authorization")
        || responseHeaders.containsKey("Set-Cookie");
  }

  /** Tells whether the response is HTML. */
  public boolean isPage() {
    return responseType().contains("html");
  }

  /** Tells whether the response is JSON. */
  public boolean isJson() {
    return responseType().contains("json");
  }

  /** Tells whether the content type of the request contains this lower-case text. */
  public boolean sends(String type) {
    return header("Content-Type").toLowerCase(Locale.ROOT).contains(type);
  }

  private String responseType() {
    return responseHeaders.getOrDefault("Content-Type", "").toLowerCase(Locale.ROOT);
  }
}
