package io.orcastrike.importer.internal.read;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.orcastrike.importer.internal.read.RecordedBody.Multipart;
import io.orcastrike.importer.internal.read.RecordedBody.Part;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Percent-encodes what RFC 9110 forbids in the method and headers of a request, since the client
 * would refuse to send it.
 */
final class HttpSyntax {
  private static final Pattern NOT_IN_TOKEN = Pattern.compile("[^\\w!#$%&'*+.^`|~-]");
  private static final Pattern NOT_IN_VALUE = Pattern.compile("[^\\t -~\\x80-\\xff]");
  private static final HexFormat PERCENT = HexFormat.of().withPrefix("%").withUpperCase();

  private final List<String> differences;

  private HttpSyntax(List<String> differences) {
    this.differences = new ArrayList<>(differences);
  }

  /**
   * Returns a request that can be sent, with each change among its differences.
   *
   * @throws IllegalArgumentException if the method or the name of a header is empty
   */
  static Exchange enforce(Exchange request) {
    if (request.method().isEmpty() || request.headers().containsKey("")) {
      throw new IllegalArgumentException("the method or the name of a header is empty");
    }
    HttpSyntax syntax = new HttpSyntax(request.differences());
    return ExchangeBuilder.builder(request)
        .method(syntax.encode(request.method(), NOT_IN_TOKEN, "the method"))
        .headers(syntax.headers(request.headers()))
        .content(syntax.body(request.content()))
        .differences(syntax.differences)
        .build();
  }

  private Map<String, String> headers(Map<String, String> recorded) {
    Map<String, String> headers = Headers.newMap();
    recorded.forEach(
        (name, value) -> {
          if (!name.startsWith(":")) { // HTTP/2 repeats the method and the URL in these
            String token = encode(name, NOT_IN_TOKEN, "the name of a header");
            Headers.add(headers, token, encode(value, NOT_IN_VALUE, "the header " + token));
          }
        });
    return headers;
  }

  private RecordedBody body(RecordedBody body) {
    return body instanceof Multipart(List<Part> parts)
        ? new Multipart(parts.stream().map(this::part).toList())
        : body;
  }

  private Part part(Part part) {
    String type = encode(part.type(), NOT_IN_VALUE, "the type of a part");
    return new Part(part.name(), part.fileName(), type, part.content());
  }

  private String encode(String text, Pattern illegal, String place) {
    String encoded =
        illegal.matcher(text).replaceAll(found -> PERCENT.formatHex(found.group().getBytes(UTF_8)));
    if (!encoded.equals(text)) {
      differences.add("characters that are illegal in %s are percent-encoded".formatted(place));
    }
    return encoded;
  }
}
