package io.orcastrike.report.internal.html;

import io.orcastrike.report.internal.format.HtmlWriter;
import io.orcastrike.report.internal.table.RedirectTable;
import io.orcastrike.result.RedirectResult;
import java.util.List;

/** The requests that were redirected, and where they ended. */
final class RedirectsSection {
  private static final int MAX_ROWS = 200;

  private RedirectsSection() {}

  static void write(HtmlWriter html, List<RedirectResult> redirects) {
    if (redirects.isEmpty()) {
      return;
    }
    html.section("redirects", "Redirects");
    HtmlTable.write(
        html,
        "redirects-table",
        "Where redirected requests ended most often",
        RedirectTable.of(redirects, MAX_ROWS));
    html.end();
  }
}
