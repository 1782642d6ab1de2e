package io.orcastrike.report.internal.html;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.internal.format.HtmlWriter;
import io.orcastrike.report.internal.table.RunTables;
import io.orcastrike.result.Delivery;
import io.orcastrike.result.DroneLoss;
import io.orcastrike.result.DroneResult;
import io.orcastrike.result.Progress;
import io.orcastrike.result.RunReport;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** The section on the drones and their health. */
final class DronesSection {
  private static final int MAX_DRONES = 200;

  private DronesSection() {}

  static void write(HtmlWriter html, RunReport report, List<Delivery> deliveries) {
    if (report.drones().isEmpty() && deliveries.isEmpty()) {
      return;
    }
    html.section("drones", "Drones");
    if (!report.drones().isEmpty()) {
      html.element("p", RunTables.generators(report.drones()) + ".");
    }
    List<String> unfinished = RunTables.unfinished(report.iterationTotals());
    if (!unfinished.isEmpty()) {
      html.element("p", "Iterations: " + String.join(", ", unfinished) + ".");
    }
    HtmlTable.write(html, "drones-table", "Drones", RunTables.drones(report, MAX_DRONES));
    List<String> notes = new ArrayList<>();
    report.losses().forEach(loss -> notes.add(text(loss)));
    for (DroneResult drone : report.drones()) {
      new TreeMap<>(drone.setup())
          .forEach(
              (name, values) ->
                  notes.add(
                      "%s: %s = %s".formatted(drone.name(), name, String.join(", ", values))));
      new TreeMap<>(drone.results())
          .forEach((name, value) -> notes.add("%s: %s = %s".formatted(drone.name(), name, value)));
    }
    for (Delivery delivery : deliveries) {
      notes.add("%s: %s".formatted(delivery.sink(), delivery.text()));
    }
    TextList.write(html, notes);
    html.end();
  }

  /** Writes the drones of a run that is in progress. */
  static void write(HtmlWriter html, Progress progress) {
    html.section("drones", "Drones");
    List<Progress.DroneStatus> shown = progress.drones().stream().limit(MAX_DRONES).toList();
    HtmlTable.write(html, "drones-table", "Drones", RunTables.liveDrones(shown));
    html.end();
  }

  static String text(DroneLoss loss) {
    return "%s was lost at %s: %s"
        .formatted(loss.drone(), Formats.clock(loss.at().toSeconds()), loss.reason());
  }
}
