package io.orcastrike.http;

import io.orcastrike.http.internal.encoding.HeaderField;
import io.orcastrike.http.internal.html.HtmlDocument;
import io.orcastrike.http.internal.html.HtmlForm;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.FormElement;

/**
 * An HTML page that you query with CSS selectors such as {@code #login} or {@code a.next}. The text
 * in {@code h1:contains('Your cart')} may be quoted or not.
 *
 * <pre>{@code
 * Page login = user.get("/login").page();
 * user.step("log in").submit(login.form("#login").with("user", "ann").with("password", secret));
 * }</pre>
 *
 * <p>Used by one thread at a time.
 */
public final class Page {
  private static final int MAX_SHOWN = 10;
  private static final Pattern QUOTED_TEXT =
      Pattern.compile("(:contains\\w*)\\(\\s*(['\"])((?:\\\\.|(?!\\2).)*+)\\2\\s*\\)");

  private final HtmlDocument html;
  private final Document document;

  Page(HtmlDocument html) {
    this.html = html;
    this.document = html.tree();
  }

  /**
   * Returns a form, with the values that the page gives its fields.
   *
   * @throws NoSuchElementException if there is no such form; lists the available forms
   */
  public Form form(String selector) {
    Element found = first(selector);
    if (!(found instanceof FormElement form)) {
      throw new NoSuchElementException(
          "%s matches <%s>, not a form".formatted(HeaderField.quoted(selector), found.tagName()));
    }
    return Form.of(HtmlForm.of(html, form));
  }

  /**
   * Returns the text of the first element, without its tags.
   *
   * @throws NoSuchElementException if there is none
   */
  public String text(String selector) {
    return first(selector).text();
  }

  /** Returns the text of every matching element, without its tags. The list may be empty. */
  public List<String> texts(String selector) {
    return document.select(unquoted(selector)).stream().map(Element::text).toList();
  }

  /**
   * Returns an attribute of the first matching element. Links such as {@code href} become absolute
   * URLs.
   *
   * @throws NoSuchElementException if there is no such element, or it has no such attribute
   */
  public String attribute(String selector, String name) {
    Element found = first(selector);
    if (!found.hasAttr(name)) {
      throw new NoSuchElementException(
          "%s has no attribute %s (matched <%s>)"
              .formatted(HeaderField.quoted(selector), name, found.tagName()));
    }
    return value(found, name);
  }

  /** Returns an attribute of every element that has it, such as the links to choose from. */
  public List<String> attributes(String selector, String name) {
    return document.select(unquoted(selector)).stream()
        .filter(each -> each.hasAttr(name))
        .map(each -> value(each, name))
        .toList();
  }

  /** Returns the text of the first matching element; empty if there is none. */
  Optional<String> find(String selector) {
    return Optional.ofNullable(document.selectFirst(unquoted(selector))).map(Element::text);
  }

  HtmlDocument html() {
    return html;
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

  private static String value(Element element, String name) {
    boolean isAddress = List.of("href", "src", "action").contains(name);
    return isAddress ? element.absUrl(name) : element.attr(name);
  }

  private Element first(String selector) {
    Element found = document.selectFirst(unquoted(selector));
    if (found != null) {
      return found;
    }
    List<String> forms =
        document.select("form").stream().limit(MAX_SHOWN).map(Element::cssSelector).toList();
    throw new NoSuchElementException(
        "no element matches %s on page %s, which has %s"
            .formatted(
                HeaderField.quoted(selector),
                HeaderField.quoted(document.title()),
                forms.isEmpty() ? "no form" : "the forms " + String.join(", ", forms)));
  }
}
