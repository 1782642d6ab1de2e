package io.orcastrike.http.internal.encoding;

import java.util.regex.Pattern;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.jspecify.annotations.Nullable;

/** Reduces an HTML page to what a reader would see, for error messages. */
public final class PageSummary {
  private static final Pattern TYPE = Pattern.compile("(?i)\\s*(text/html|application/xhtml)");
  private static final Pattern MARKUP = Pattern.compile("[\\s\\uFEFF]*+<");
  private static final Pattern PAGE = Pattern.compile("(?i)[\\s\\uFEFF]*+<(!doctype\\s+)?html");

  private PageSummary() {}

  /**
   * Returns the title and the text of a page, or the body itself if it is no page or has neither.
   *
   * @param type the value of {@code Content-Type}
   */
  public static String of(String body, @Nullable String type) {
    boolean isDeclared = type != null && TYPE.matcher(type).lookingAt();
    if (!(isDeclared ? MARKUP : PAGE).matcher(body).lookingAt()) {
      return body;
    }
    Document page = Jsoup.parse(body);
    page.select("nav, template").remove();
    String text = page.body().text();
    String summary = text.startsWith(page.title()) ? text : (page.title() + "\n" + text).strip();
    return summary.isEmpty() ? body : summary;
  }
}
