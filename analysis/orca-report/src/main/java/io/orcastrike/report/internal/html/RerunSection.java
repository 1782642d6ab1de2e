package io.orcastrike.report.internal.html;

import static io.orcastrike.result.internal.wording.Commands.quote;

import io.orcastrike.report.internal.format.HtmlWriter;
import io.orcastrike.result.Launch;
import io.orcastrike.result.RunInfo;
import io.orcastrike.result.internal.wording.NextSteps;

/** The section with the command that repeats the run. */
final class RerunSection {
  private RerunSection() {}

  static void write(HtmlWriter html, RunInfo info) {
    html.section("again", "Run it again");
    html.note("The same test, parameters and seed produce the same iterations in the same order.");
    new NextSteps(info)
        .repeatCommand()
        .ifPresentOrElse(
            command -> html.element("pre", command, "dir", "ltr"),
            () ->
                html.element(
                    "p",
                    "Start the run in the same way, with the seed %s.".formatted(info.seed())));
    html.note(
        "To repeat one iteration after the run, expand it under Slowest iterations or Errors."
            + " --from takes the run's folder."
            + (hasAddress(info) || !info.launch().check().isEmpty()
                ? ""
                : " Replace TEST with the test's file, folder or coordinates."));
    html.end();
  }

  /** Returns the command that repeats one iteration. */
  static String command(RunInfo info, String iteration) {
    NextSteps steps = new NextSteps(info);
    if (Launch.isMasked(info.launch().check())) {
      return "(your command that checks the test, with" + steps.iterationOptions(iteration) + ")";
    }
    String test = hasAddress(info) ? quote(info.test()) : "TEST";
    return steps
        .iterationCommand(iteration)
        .orElse("orca check " + test + steps.iterationOptions(iteration));
  }

  /** Neither a test on the class path nor one that the leader sent has an address to type. */
  private static boolean hasAddress(RunInfo info) {
    return !info.lock().isEmpty() && !info.test().startsWith("inline:");
  }
}
