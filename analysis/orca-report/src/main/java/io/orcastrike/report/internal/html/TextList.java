package io.orcastrike.report.internal.html;

import io.orcastrike.report.internal.format.HtmlWriter;
import java.util.List;

/** A list that shows its first few items and collapses the rest. */
final class TextList {
  private static final int MAX_SHOWN = 6;
  private static final int MAX_TEXTS = 300;

  private TextList() {}

  static void write(HtmlWriter html, List<String> texts) {
    if (texts.isEmpty()) {
      return;
    }
    items(html, texts.subList(0, Math.min(MAX_SHOWN, texts.size())));
    if (texts.size() > MAX_SHOWN) {
      html.begin("details").element("summary", "%s more".formatted(texts.size() - MAX_SHOWN));
      items(html, texts.subList(MAX_SHOWN, Math.min(MAX_TEXTS, texts.size())));
      html.end();
    }
  }

  private static void items(HtmlWriter html, List<String> texts) {
    html.begin("ul");
    texts.forEach(text -> html.element("li", text, "dir", "auto"));
    html.end();
  }
}
