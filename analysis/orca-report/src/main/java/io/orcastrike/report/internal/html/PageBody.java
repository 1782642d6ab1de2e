package io.orcastrike.report.internal.html;

import io.orcastrike.report.internal.format.HtmlWriter;

/**
 * The parts of a page from top to bottom, below a navigation that leads to each section.
 *
 * @param top the first screen
 * @param shown the sections that a reader needs to understand the answer
 * @param folded all other sections
 */
record PageBody(HtmlWriter top, HtmlWriter shown, HtmlWriter folded) {
  PageBody() {
    this(new HtmlWriter(), new HtmlWriter(), HtmlWriter.folding());
  }

  /** Returns the part for a section that only some answers need. */
  HtmlWriter shownIf(boolean isNeeded) {
    return isNeeded ? shown : folded;
  }

  void writeTo(HtmlWriter html) {
    HtmlWriter parts = new HtmlWriter();
    parts.begin("div", "id", "top").add(top).end().add(shown);
    parts.begin("div", "id", "more").add(folded).end();
    html.begin("nav", "aria-label", "Sections").element("a", "Summary", "href", "#top");
    parts
        .sections()
        .forEach((id, heading) -> html.text(" ").element("a", heading, "href", "#" + id));
    html.end().add(parts);
  }
}
