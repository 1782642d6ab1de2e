package io.orcastrike.report.internal.html;

import io.orcastrike.report.internal.chart.Lanes;
import io.orcastrike.report.internal.chart.StaticCharts;
import io.orcastrike.report.internal.file.CollapsedStacks;
import io.orcastrike.report.internal.format.HtmlWriter;
import io.orcastrike.report.internal.table.CostTables;
import io.orcastrike.report.internal.table.PlaceTable;
import io.orcastrike.report.internal.table.Table;
import io.orcastrike.result.CostResult;
import io.orcastrike.result.Profile;
import io.orcastrike.result.RunReport;

/**
 * What the probes saw in the target: its series as lanes, its profiles as flame graphs, and its
 * costs.
 */
final class TargetSection {
  private static final String HEADING = "Inside the target";

  private TargetSection() {}

  static void write(HtmlWriter html, RunReport report) {
    Lanes lanes = report.timeline().isEmpty() ? Lanes.NONE : Lanes.of(report);
    Table<CostResult> costs = CostTables.of(report.costs());
    if (lanes.all().isEmpty() && report.profiles().isEmpty() && costs.rows().isEmpty()) {
      return;
    }
    html.section("target", HEADING);
    if (!lanes.all().isEmpty()) {
      StaticCharts charts = new StaticCharts(ChartMarks.timeline(report));
      beginLanes(html);
      for (Lanes.Lane lane : lanes.all().subList(0, lanes.open())) {
        lane(html, lane, charts.lane(lanes, lane));
      }
      html.end();
    }
    report.profiles().forEach(profile -> profile(html, profile, flamesId(report, profile)));
    HtmlTable.write(html, "costs-table", "The target's cost per iteration", costs);
    html.end();
  }

  /** Writes the evidence for the findings, with a link to each flame graph. */
  static void writeEvidence(HtmlWriter html, RunReport report) {
    for (PlaceTable places : PlaceTable.of(report)) {
      String flames = flamesId(report, places.profile());
      html.begin("div", "class", "places").element("h3", places.title(), "dir", "auto");
      HtmlTable.write(html, flames + "-places", places.title(), places.table());
      html.begin("p", "class", "quiet").text(places.note() + " ");
      html.element("a", "Show the flame graph", "href", "#" + flames).end().end();
    }
  }

  private static String flamesId(RunReport report, Profile profile) {
    return "flames-" + report.profiles().indexOf(profile);
  }

  /** Writes the place for the lanes of a run in progress, which is hidden until there are some. */
  static void writePlace(HtmlWriter html) {
    html.begin("div", "id", "target", "hidden", "hidden").element("h2", HEADING);
    beginLanes(html);
    html.end().end();
  }

  /** Opens the place for the lanes, which the scripts fill anew. */
  private static void beginLanes(HtmlWriter html) {
    html.begin("p", "class", "quiet");
    html.text("What the probes measured. Series that are always zero are left out. ");
    html.element(
        "span", "Drag to zoom; Esc shows the whole run.", "class", "scripted", "hidden", "hidden");
    html.end().begin("div", "id", "lanes", "class", "charts");
  }

  private static void lane(HtmlWriter html, Lanes.Lane lane, HtmlWriter drawn) {
    html.begin("figure", "id", "chart-" + lane.id());
    html.begin("figcaption").element("h3", lane.title(), "dir", "auto");
    String text = "max %s · %s".formatted(lane.peak(), lane.metric().source());
    html.element("p", text, "class", "quiet", "dir", "auto").end();
    html.add(drawn).end();
  }

  private static void profile(HtmlWriter html, Profile profile, String id) {
    html.begin("div", "class", "profile", "id", id, "tabindex", "-1");
    html.element(
        "h3", "Where the request threads of %s spent their time".formatted(profile.source()));
    if (profile.places().isEmpty()) { // or else the note is below their table
      html.note(new PlaceTable(profile).note());
    }
    html.begin("div", "class", "toolbar scripted", "hidden", "hidden");
    html.single("input", "type", "search", "placeholder", "Search", "aria-label", "Search frames");
    html.element("span", "application", "class", "key application");
    html.element("span", "library", "class", "key library");
    html.element("span", "activity", "class", "key activity");
    html.element(
        "span", "Click a frame to zoom in, and the top one to zoom out.", "class", "quiet");
    html.end().begin("div", "class", "charts");
    boolean isSlow = profile.slowDumps() > 0;
    if (isSlow) {
      graph(html, "slow", "Slow seconds", CollapsedStacks.SLOW);
    }
    if (profile.fastDumps() > 0) {
      graph(html, "fast", isSlow ? "Fast seconds" : "", CollapsedStacks.FAST);
    }
    html.end().end();
  }

  private static void graph(HtmlWriter html, String seconds, String title, String file) {
    html.begin("figure", "data-seconds", seconds).begin("figcaption");
    if (!title.isEmpty()) {
      html.element("h3", title);
    }
    html.element("span", "", "class", "quiet", "role", "status").end();
    html.begin("div", "class", "flames");
    html.element(
        "p",
        "The flame graph needs scripts. Its stacks are in %s in the run's folder.".formatted(file));
    html.end().end();
  }
}
