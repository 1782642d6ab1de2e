package io.orcastrike.http.internal.html;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.orcastrike.http.internal.encoding.RequestAddress;
import io.orcastrike.http.internal.xml.Xml;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jsoup.Jsoup;
import org.jsoup.helper.W3CDom;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.jsoup.parser.Parser;
import org.jsoup.parser.Tag;
import org.jsoup.select.Elements;
import org.jspecify.annotations.Nullable;

/**
 * A parsed page: a tree for CSS selectors, and a DOM for XPath. The parser gives one of them, and
 * the other is copied from it on first use.
 *
 * <p>Used by one thread at a time, since even reading changes the trees.
 */
public final class HtmlDocument {
  private static final Pattern XHTML = Pattern.compile("(?i)application/xhtml\\+xml\\s*(;|$)");

  private final Function<HtmlDocument, PageContext> contextReader;
  private final boolean isXml;
  private @Nullable PageContext context;
  private @Nullable Document tree;
  private org.w3c.dom.@Nullable Document dom;

  private HtmlDocument(Document html, Function<HtmlDocument, PageContext> contextReader) {
    this.contextReader = contextReader;
    this.isXml = false;
    this.tree = html;
  }

  private HtmlDocument(org.w3c.dom.Document xml, PageContext context) {
    this.contextReader = _ -> context;
    this.isXml = true;
    this.dom = xml;
  }

  /** Returns what links and forms need to know of the page, which is searched on first use. */
  public PageContext context() {
    if (context == null) {
      context = contextReader.apply(this);
    }
    return context;
  }

  public boolean isXml() {
    return isXml;
  }

  /** Returns what CSS selectors search. */
  public Document tree() {
    if (tree == null) {
      tree = Xml.toJsoup(dom());
    }
    return tree;
  }

  /** Returns what XPath searches. */
  public org.w3c.dom.Document dom() {
    if (dom == null) {
      dom = W3CDom.convert(tree());
    }
    return dom;
  }

  /**
   * Parses a page in its {@linkplain BodyCharset charset}. XHTML is parsed as HTML, since only that
   * parser links a form to its fields.
   *
   * @param type the {@code Content-Type}, or empty
   * @param policies the values of {@code Referrer-Policy}
   */
  public static HtmlDocument parse(
      byte[] body, String type, List<String> policies, RequestAddress address) {
    Charset charset = BodyCharset.of(body, type);
    boolean isXhtml = XHTML.matcher(type).lookingAt();
    if (!isXhtml && BodyCharset.XML.matcher(type).lookingAt()) {
      org.w3c.dom.Document xml = Xml.parse(body, charset);
      PageContext context = new PageContext(address, "", UTF_8, ReferrerPolicy.lastOf(List.of()));
      return new HtmlDocument(xml, context);
    }
    Parser parser = Parser.htmlParser();
    if (isXhtml) {
      parser.tagSet().onNewTag(tag -> tag.set(Tag.SelfClose)); // as in <script src="a.js"/>
    }
    Document tree =
        Jsoup.parse(BodyCharset.decode(body, charset), address.uri().toString(), parser);
    return new HtmlDocument(tree, page -> page.readContext(address, charset, policies));
  }

  private PageContext readContext(RequestAddress address, Charset charset, List<String> policies) {
    Elements found = tree().select("meta[name=referrer], base[href]");
    List<String> named = new ArrayList<>(List.of(String.join(",", policies).split(",", -1)));
    named.addAll(found.select("meta").eachAttr("content"));
    return new PageContext(
        address,
        found.select("base").attr("href"),
        WebCharsets.forOutput(charset),
        ReferrerPolicy.lastOf(named));
  }

  /** Returns the matching elements, except those in a template, which are not part of the page. */
  public List<Element> select(String selector) {
    return tree().select(selector).stream()
        .filter(each -> each.parents().stream().noneMatch(parent -> parent.nameIs("template")))
        .toList();
  }
}
