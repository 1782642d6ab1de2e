package io.orcastrike.http.internal.html;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.orcastrike.http.internal.encoding.RequestAddress;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;

/**
 * A parsed page.
 *
 * <p>Used by one thread at a time.
 */
public record HtmlDocument(Document tree, PageContext context) {
  private static final String BYTE_ORDER_MARK = "\uFEFF";

  /**
   * Parses a page in the charset of its byte order mark, its header or its meta element.
   *
   * @param type the {@code Content-Type}, or empty
   * @param policies the values of {@code Referrer-Policy}
   */
  public static HtmlDocument parse(
      byte[] body, String type, List<String> policies, RequestAddress address) {
    Optional<Charset> declared = marked(body).or(() -> WebCharsets.ofContentType(type));
    Charset first = declared.orElseGet(() -> guess(body));
    Document tree = parse(body, first, address);
    Charset charset = declared.isPresent() ? first : ofMeta(tree).orElse(first);
    if (!charset.equals(first)) {
      tree = parse(body, charset, address);
    }
    List<String> named = new ArrayList<>(List.of(String.join(",", policies).split(",", -1)));
    named.addAll(tree.select("meta[name=referrer]").eachAttr("content"));
    Element base = tree.selectFirst("base[href]");
    return new HtmlDocument(
        tree,
        new PageContext(
            address,
            base == null ? "" : base.attr("href"),
            WebCharsets.forOutput(charset),
            ReferrerPolicy.lastOf(named)));
  }

  private static Document parse(byte[] body, Charset charset, RequestAddress address) {
    String html = new String(body, charset);
    return Jsoup.parse(
        html.startsWith(BYTE_ORDER_MARK) ? html.substring(1) : html, address.uri().toString());
  }

  private static Optional<Charset> marked(byte[] body) {
    return Stream.of(UTF_8, UTF_16BE, UTF_16LE)
        .filter(
            each -> new String(body, 0, Math.min(3, body.length), each).startsWith(BYTE_ORDER_MARK))
        .findFirst();
  }

  /** Browsers default to windows-1252 in most locales, which would garble UTF-8. */
  private static Charset guess(byte[] body) {
    String text = new String(body, UTF_8);
    boolean isUtf8 = text.length() < body.length && text.indexOf('\uFFFD') < 0;
    return isUtf8 ? UTF_8 : WebCharsets.WINDOWS_1252;
  }

  private static Optional<Charset> ofMeta(Document tree) {
    return tree.select("meta[charset], meta[http-equiv=content-type]").stream()
        .map(
            meta ->
                WebCharsets.of(meta.attr("charset"))
                    .or(() -> WebCharsets.ofContentType(meta.attr("content"))))
        .flatMap(Optional::stream)
        .map(WebCharsets::forOutput)
        .findFirst();
  }

  /** Returns the matching elements, except those in a template, which are not part of the page. */
  public List<Element> select(String selector) {
    return tree.select(selector).stream()
        .filter(each -> each.parents().stream().noneMatch(parent -> parent.nameIs("template")))
        .toList();
  }
}
