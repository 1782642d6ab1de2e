package io.orcastrike.http.internal.html;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.orcastrike.http.internal.encoding.RequestAddress;
import java.nio.charset.Charset;

/**
 * What a page contributes to the requests that it causes.
 *
 * <p>Immutable.
 *
 * @param base the {@code href} of its base element, or empty
 * @param charset the charset of queries, and by default of forms
 */
public record PageContext(
    RequestAddress address, String base, Charset charset, ReferrerPolicy policy) {

  /**
   * Resolves a URL that is written in the page.
   *
   * @throws IllegalArgumentException if it is not an HTTP URL
   */
  public RequestAddress resolve(String url) {
    return baseAddress().resolve(bytes(url));
  }

  private RequestAddress baseAddress() {
    try {
      return address.resolve(bytes(base));
    } catch (IllegalArgumentException _) {
      return address; // an invalid base is ignored
    }
  }

  /** Returns one character per byte: the path in UTF-8, the query in the page's charset. */
  private String bytes(String url) {
    String whole = url.trim().replaceAll("[\t\r\n]", "");
    String path = RequestAddress.withoutQuery(whole);
    String query = whole.substring(path.length()).replace("'", "%27");
    return new String(path.getBytes(UTF_8), ISO_8859_1)
        + new String(
            WebCharsets.withReferences(query, charset, "%26%23", "%3B").getBytes(charset),
            ISO_8859_1);
  }
}
