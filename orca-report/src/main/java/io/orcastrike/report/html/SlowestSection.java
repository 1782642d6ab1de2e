package io.orcastrike.report.html;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.internal.format.HtmlWriter;
import io.orcastrike.result.DroneResult;
import io.orcastrike.result.IterationOutcome;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.SlowIteration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The table of the slowest iterations. */
final class SlowestSection {
  private static final int MAX_ROWS = 50;

  private SlowestSection() {}

  static void write(HtmlWriter html, RunReport report) {
    List<SlowIteration> slowest = report.slowest();
    if (slowest.isEmpty()) {
      return; // none ended, or an older version wrote the result
    }
    html.begin("section", "id", "slowest").element("h2", "Slowest iterations");
    HtmlTable table =
        HtmlTable.begin(
            html,
            "slowest-table",
            "The slowest iterations of each scenario",
            HtmlTable.Column.text("scenario"),
            HtmlTable.Column.number("response ms"),
            HtmlTable.Column.number("service ms"),
            HtmlTable.Column.text("outcome"),
            HtmlTable.Column.number("started at"),
            HtmlTable.Column.number("iteration"),
            HtmlTable.Column.number("user"),
            HtmlTable.Column.text("drone"),
            HtmlTable.Column.text("longest step (expand for all)"),
            HtmlTable.Column.text("trace"));
    for (SlowIteration iteration : slowest.subList(0, Math.min(MAX_ROWS, slowest.size()))) {
      table.row().cell(iteration.scenario());
      table.millis(iteration.responseMicros()).millis(iteration.serviceMicros());
      table.cell(word(iteration.outcome()));
      long second = iteration.beganMicros() / 1_000_000;
      table.number(Formats.clock(second), (double) second);
      table.iteration(
          iteration.id(), iteration.number(), RerunSection.command(report.info(), iteration.id()));
      table.count(iteration.user());
      table.cell(drone(report.drones(), iteration.drone()));
      SlowSteps steps = SlowSteps.of(iteration);
      table.expandable(steps.longest(), "step", steps.all());
      table.cell(steps.trace());
      table.endRow();
    }
    table.end();
    if (slowest.size() > MAX_ROWS) {
      html.element("p", "%s more in result.json.".formatted(slowest.size() - MAX_ROWS));
    }
    html.end();
  }

  private static String word(IterationOutcome outcome) {
    return outcome.name().toLowerCase(Locale.ROOT);
  }

  private static String drone(List<DroneResult> drones, int number) {
    return drones.stream()
        .filter(drone -> drone.number() == number)
        .map(DroneResult::name)
        .findFirst()
        .orElse("");
  }

  /**
   * The steps of a slow iteration as texts.
   *
   * @param longest the slowest step
   * @param all in the order in which they began
   * @param trace of the iteration, or else of its longest step
   */
  private record SlowSteps(String longest, List<String> all, String trace) {

    static SlowSteps of(SlowIteration iteration) {
      Optional<SlowIteration.Step> longest =
          iteration.steps().stream().max(Comparator.comparingLong(SlowIteration.Step::tookMicros));
      List<String> all = new ArrayList<>();
      iteration.steps().forEach(step -> all.add(text(step)));
      if (iteration.moreSteps() > 0) {
        all.add("%s, none longer".formatted(Formats.plural(iteration.moreSteps(), "more step")));
      }
      return new SlowSteps(
          longest.map(step -> brief(step)).orElse(""),
          all,
          iteration.trace().isEmpty()
              ? longest.map(SlowIteration.Step::trace).orElse("")
              : iteration.trace());
    }

    private static String brief(SlowIteration.Step step) {
      return "%s %s ms".formatted(step.name(), Formats.millis(step.tookMicros()));
    }

    private static String text(SlowIteration.Step step) {
      String failed =
          step.outcome() == IterationOutcome.SUCCEEDED
              ? ""
              : ", " + step.outcome().name().toLowerCase(Locale.ROOT);
      String trace = step.trace().isEmpty() ? "" : ", trace " + step.trace();
      return "at %s ms: %s%s%s"
          .formatted(Formats.millis(step.beganMicros()), brief(step), failed, trace);
    }
  }
}
