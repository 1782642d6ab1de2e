package io.orcastrike.report.html;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.internal.format.HtmlWriter;
import io.orcastrike.report.internal.table.RunTables;
import io.orcastrike.result.Delivery;
import io.orcastrike.result.DroneLoss;
import io.orcastrike.result.DroneResult;
import io.orcastrike.result.RunReport;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** The section on the drones and their health. */
final class DronesSection {
  private static final int MAX_DRONES = 200;

  private DronesSection() {}

  static void write(HtmlWriter html, RunReport report) {
    html.section("drones", "Drones and validity");
    if (report.drones().isEmpty()) {
      html.element("p", "No drone took part.", "class", "quiet");
    } else {
      HtmlTable.write(
          html, "drones-table", "Drones", RunTables.drones(report.drones(), MAX_DRONES));
    }
    List<String> notes = new ArrayList<>();
    for (DroneLoss loss : report.losses()) {
      String at = Formats.clock(loss.second());
      notes.add("%s was lost at %s: %s".formatted(loss.drone(), at, loss.reason()));
    }
    for (DroneResult drone : report.drones()) {
      new TreeMap<>(drone.setup())
          .forEach(
              (name, values) ->
                  notes.add(
                      "%s: %s = %s".formatted(drone.name(), name, String.join(", ", values))));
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
}
