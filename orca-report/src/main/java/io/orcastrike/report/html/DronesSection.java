package io.orcastrike.report.html;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.internal.format.HtmlWriter;
import io.orcastrike.result.Delivery;
import io.orcastrike.result.DroneLoss;
import io.orcastrike.result.DroneResult;
import io.orcastrike.result.RunReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;

/** The section on the drones and their health. */
final class DronesSection {
  private static final int MAX_DRONES = 200;

  private DronesSection() {}

  static void write(HtmlWriter html, RunReport report) {
    html.begin("section", "id", "drones").element("h2", "Drones and validity");
    if (report.drones().isEmpty()) {
      html.element("p", "No drone took part.", "class", "quiet");
    } else {
      drones(html, report.drones());
    }
    List<String> notes = new ArrayList<>();
    for (DroneLoss loss : report.losses()) {
      String at = Formats.clock(loss.second());
      notes.add("%s was lost at %s: %s".formatted(loss.drone(), at, loss.reason()));
    }
    for (DroneResult drone : report.drones()) {
      new TreeMap<>(drone.results())
          .forEach((name, value) -> notes.add("%s: %s = %s".formatted(drone.name(), name, value)));
    }
    for (Delivery delivery : report.deliveries()) {
      notes.add("%s: %s".formatted(delivery.sink(), delivery.text()));
    }
    if (!notes.isEmpty()) {
      html.begin("ul");
      notes.stream()
          .limit(2L * MAX_DRONES)
          .forEach(text -> html.element("li", text, "dir", "auto"));
      html.end();
    }
    html.end();
  }

  private static void drones(HtmlWriter html, List<DroneResult> drones) {
    HtmlTable table =
        HtmlTable.begin(
            html,
            "drones-table",
            "Drones",
            HtmlTable.Column.text("drone"),
            HtmlTable.Column.text("data"),
            HtmlTable.Column.number("started"),
            HtmlTable.Column.number("failed"),
            HtmlTable.Column.number("dropped by drone"),
            HtmlTable.Column.number("lag p99 ms"),
            HtmlTable.Column.number("lag max ms"),
            HtmlTable.Column.number("start skew ms"),
            HtmlTable.Column.number("CPU max %"),
            HtmlTable.Column.number("GC max %"),
            HtmlTable.Column.number("heap MB"));
    for (DroneResult drone : drones.subList(0, Math.min(MAX_DRONES, drones.size()))) {
      table.row().cell(drone.name());
      table.cell(drone.state().name().toLowerCase(Locale.ROOT));
      table.count(drone.totals().started());
      table.count(drone.totals().failed());
      table.count(drone.totals().dropped().generator());
      table.millis(drone.lagMicros(99));
      table.millis(drone.lagMicros(100));
      table.millis(drone.startSkewMicros());
      table.share(drone.health().cpuShare());
      table.share(drone.health().gcShare());
      table.count(drone.health().heapMegabytes());
      table.endRow();
    }
    table.end();
    if (drones.size() > MAX_DRONES) {
      html.element("p", "%s more in result.json.".formatted(drones.size() - MAX_DRONES));
    }
  }
}
