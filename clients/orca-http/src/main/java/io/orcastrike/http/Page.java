package io.orcastrike.http;

import io.orcastrike.api.Experimental;
import io.orcastrike.api.internal.InvalidArgumentException;
import io.orcastrike.http.internal.encoding.HeaderField;
import io.orcastrike.http.internal.html.HtmlDocument;
import io.orcastrike.http.internal.html.HtmlForm;
import io.orcastrike.http.internal.xml.XPathSearch;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.FormElement;
import org.jsoup.nodes.TextNode;
import org.jsoup.select.Evaluator;
import org.jsoup.select.QueryParser;
import org.jsoup.select.Selector.SelectorParseException;

/**
 * An HTML page or an XML document that you query with CSS selectors such as {@code #login} or
 * {@code a.next}, or with {@linkplain #xpath XPath}. The text in {@code h1:contains('Your cart')}
 * may be quoted or not.
 *
 * <pre>{@code
 * Page login = user.get("/login").page();
 * user.step("log in").submit(login.form("#login").with("user", "ann").with("password", secret));
 * }</pre>
 *
 * <p>In XML, text and attributes are returned unchanged, with all their white space. A CSS selector
 * ignores the case of names, and needs {@code *|Body} to find {@code <s:Body>}.
 *
 * <p>Safe for use by many threads.
 */
public final class Page {
  private static final int MAX_SHOWN = 10;
  private static final int MAX_NAMES_SHOWN = 30;
  private static final Pattern QUOTED_TEXT =
      Pattern.compile("(:contains\\w*)\\(\\s*(['\"])((?:\\\\.|(?!\\2).)*+)\\2\\s*\\)");

  /** Other pages of the same response share it, so every use holds its lock. */
  private final HtmlDocument html;

  private final boolean isXml;

  Page(HtmlDocument html) {
    this.html = html;
    this.isXml = html.isXml();
  }

  /**
   * Returns a form, with the values that the page gives its fields.
   *
   * @throws NoSuchElementException if there is no such form; lists the available forms
   */
  public Form form(String selector) {
    synchronized (html) {
      Element found = first(selector);
      if (!(found instanceof FormElement form)) {
        throw new NoSuchElementException(
            "%s matches <%s>%s, not a form"
                .formatted(HeaderField.quoted(selector), found.tagName(), isXml ? " in XML" : ""));
      }
      return Form.of(HtmlForm.of(html, form));
    }
  }

  /**
   * Returns the text of the first element, without its tags.
   *
   * @throws NoSuchElementException if there is none
   */
  public String text(String selector) {
    synchronized (html) {
      return textOf(first(selector));
    }
  }

  /** Returns the text of every matching element, without its tags. The list may be empty. */
  public List<String> texts(String selector) {
    synchronized (html) {
      return html.tree().select(parse(selector)).stream().map(this::textOf).toList();
    }
  }

  /**
   * Returns an attribute of the first matching element. In HTML, links such as {@code href} become
   * absolute URLs.
   *
   * @throws NoSuchElementException if there is no such element, or it has no such attribute
   */
  public String attribute(String selector, String name) {
    synchronized (html) {
      Element found = first(selector);
      if (!has(found, name)) {
        throw new NoSuchElementException(
            "%s has no attribute %s (matched <%s>)"
                .formatted(HeaderField.quoted(selector), name, found.tagName()));
      }
      return value(found, name);
    }
  }

  /** Returns an attribute of every element that has it, such as the links to choose from. */
  public List<String> attributes(String selector, String name) {
    synchronized (html) {
      return html.tree().select(parse(selector)).stream()
          .filter(each -> has(each, name))
          .map(each -> value(each, name))
          .toList();
    }
  }

  /**
   * Returns the first result of an XPath 1.0 expression: the text of an element, an attribute or a
   * text node, or a value such as that of {@code count(//Item)}. White space and links are returned
   * as the page has them.
   *
   * <p>Names are case-sensitive, and lower case in HTML. Namespaces need no declaration: {@code
   * //Body} finds that element in any namespace, and {@code //s:Body} finds it where the document
   * uses this prefix.
   *
   * @throws NoSuchElementException if there is no result, or the document has a name of the
   *     expression only with another prefix
   * @throws IllegalArgumentException if the expression is invalid
   */
  @Experimental
  public String xpath(String expression) {
    synchronized (html) {
      return xpathAll(expression).stream().findFirst().orElseThrow(() -> noMatch(expression));
    }
  }

  /**
   * Returns all results of an expression, each as by {@link #xpath}. The list may be empty.
   *
   * @throws NoSuchElementException if the document has a name of the expression only with another
   *     prefix
   * @throws IllegalArgumentException if the expression is invalid
   */
  @Experimental
  public List<String> xpathAll(String expression) {
    synchronized (html) {
      return XPathSearch.values(html.dom(), expression);
    }
  }

  /** Returns the text of the first matching element; empty if there is none. */
  Optional<String> find(String selector) {
    synchronized (html) {
      return Optional.ofNullable(html.tree().selectFirst(parse(selector))).map(this::textOf);
    }
  }

  private static Evaluator parse(String selector) {
    try {
      return QueryParser.parse(unquoted(selector));
    } catch (SelectorParseException | IllegalArgumentException e) {
      throw new InvalidArgumentException(
          "invalid CSS selector %s: %s".formatted(HeaderField.quoted(selector), e.getMessage()));
    }
  }

  /**
   * Replaces the quotes in {@code :contains('text')} with escapes, as jsoup would search for them.
   */
  private static String unquoted(String selector) {
    return QUOTED_TEXT
        .matcher(selector)
        .replaceAll(
            found -> {
              String text = found.group(3).replaceAll("\\\\(.)|([()'\"])", "\\\\$1$2");
              return Matcher.quoteReplacement(found.group(1) + "(" + text + ")");
            });
  }

  private String textOf(Element element) {
    return isXml
        ? element
            .nodeStream(TextNode.class)
            .map(TextNode::getWholeText)
            .collect(Collectors.joining())
        : element.text();
  }

  private boolean has(Element element, String name) {
    return isXml ? element.attributes().hasKey(name) : element.hasAttr(name);
  }

  private String value(Element element, String name) {
    if (isXml) {
      return element.attributes().get(name);
    }
    boolean isAddress = List.of("href", "src", "action").contains(name);
    // A link has no placeholders, so its braces are encoded.
    return isAddress
        ? element.absUrl(name).replace("{", "%7B").replace("}", "%7D")
        : element.attr(name);
  }

  private Element first(String selector) {
    Element found = html.tree().selectFirst(parse(selector));
    if (found == null) {
      throw noMatch(selector);
    }
    return found;
  }

  private NoSuchElementException noMatch(String query) {
    return new NoSuchElementException(
        "no element matches %s %s"
            .formatted(HeaderField.quoted(query), isXml ? inXml() : onPage()));
  }

  /** Names elements, but none of their values, which may be secret. */
  private String inXml() {
    List<String> names =
        html.tree().stream()
            .skip(1)
            .map(Element::tagName)
            .distinct()
            .limit(MAX_NAMES_SHOWN)
            .toList();
    return names.isEmpty()
        ? "in an empty response"
        : "in XML whose first elements are " + String.join(", ", names);
  }

  private String onPage() {
    List<String> forms =
        html.tree().select("form").stream().limit(MAX_SHOWN).map(Element::cssSelector).toList();
    return "on page %s, which has %s"
        .formatted(
            HeaderField.quoted(html.tree().title()),
            forms.isEmpty() ? "no form" : "the forms " + String.join(", ", forms));
  }
}
