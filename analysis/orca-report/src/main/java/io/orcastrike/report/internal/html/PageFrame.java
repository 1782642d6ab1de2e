package io.orcastrike.report.internal.html;

import io.orcastrike.report.internal.format.HtmlWriter;

/**
 * The frame around the sections of a page: its head, the bar at its top, its data and scripts.
 *
 * <p>Used by one thread at a time.
 */
final class PageFrame {
  private final HtmlWriter html;
  private final String script;

  private PageFrame(HtmlWriter html, String script) {
    this.html = html;
    this.script = script;
  }

  /**
   * Writes the page up to its first section.
   *
   * @param isLive whether the page may connect to its server
   * @param hasFlames whether it needs the library for flame graphs
   */
  static PageFrame begin(HtmlWriter html, String title, boolean isLive, boolean hasFlames) {
    PageFrame frame = new PageFrame(html, PageFiles.script(isLive, hasFlames));
    head(html, title, PageFiles.hash(frame.script), isLive);
    frame.bar();
    if (isLive) {
      PageFrame.writeBar(html);
    }
    html.begin("main");
    return frame;
  }

  /** Writes a page without scripts up to its first section. The caller ends three elements. */
  static void beginPlain(HtmlWriter html, String title) {
    head(html, title, "'none'", false);
    html.begin("main");
  }

  /**
   * Writes the head, and opens the body.
   *
   * @param scripts the sources of scripts that may run
   */
  private static void head(HtmlWriter html, String title, String scripts, boolean isLive) {
    String style = PageFiles.style();
    // Allow only inline content, by hash. This also works for a local file.
    String policy =
        "default-src 'none'; script-src %s; style-src %s; img-src data:; base-uri 'none';"
                .formatted(scripts, PageFiles.hash(style))
            + " form-action 'none'; connect-src %s".formatted(isLive ? "'self'" : "'none'");
    html.verbatim("<!doctype html>\n");
    html.begin("html", "lang", "en").begin("head").single("meta", "charset", "utf-8");
    html.single("meta", "http-equiv", "Content-Security-Policy", "content", policy);
    html.single("meta", "name", "viewport", "content", "width=device-width, initial-scale=1");
    html.single("meta", "name", "color-scheme", "content", "light dark");
    html.element("title", title + " – Orca");
    html.single("link", "rel", "icon", "href", "data:,");
    html.begin("style").verbatim(style).end();
    html.end().begin("body");
  }

  /** Writes the button for the theme, which is hidden until the scripts show it. */
  private void bar() {
    html.begin("div", "class", "themes scripted", "hidden", "hidden");
    html.element("button", "Dark", "type", "button", "id", "theme", "aria-pressed", "false");
    html.end();
  }

  /** Ends the sections; what follows is for the scripts. */
  void endSections() {
    html.end();
  }

  /** Writes JSON for the scripts. */
  static void data(HtmlWriter html, String id, String json) {
    html.begin("script", "type", "application/json", "id", id).verbatim(json).end();
  }

  /** Ends the page. */
  void end() {
    html.begin("script").verbatim(script).end();
    html.end().end().verbatim("\n");
  }

  static String html() {
    HtmlWriter html = new HtmlWriter();
    PageFrame frame = PageFrame.begin(html, "live", true, true); // it becomes the report
    frame.endSections();
    frame.end();
    return html.toString();
  }

  /** Writes the buttons that stop the run, and the connection status. */
  static void writeBar(HtmlWriter html) {
    html.begin("div", "class", "bar toolbar");
    html.element("span", "connecting …", "id", "line", "role", "status");
    html.begin("span", "id", "stop-buttons", "class", "toolbar", "hidden", "hidden");
    button(html, "stop", "Stop", "Confirm stop");
    button(html, "abort", "Abort", "Confirm abort");
    html.element("span", "", "id", "answer", "role", "status");
    html.end().end();
  }

  /**
   * Writes a button.
   *
   * @param sure the confirmation prompt
   */
  private static void button(HtmlWriter html, String command, String text, String sure) {
    html.element("button", text, "type", "button", "data-command", command, "data-sure", sure);
  }
}
