package io.orcastrike.report.html;

import static io.orcastrike.report.internal.format.Commands.quote;

import io.orcastrike.report.internal.format.Commands;
import io.orcastrike.report.internal.format.HtmlWriter;
import io.orcastrike.result.RunInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** The section with the command that repeats the run. */
final class RerunSection {
  private RerunSection() {}

  static void write(HtmlWriter html, RunInfo info) {
    html.section("again", "Run it again");
    html.element(
        "p",
        "The same test, parameters and seed produce the same iterations in the same order."
            + (hasAddress(info) ? "" : " Replace TEST with the test's file, folder or coordinates.")
            + " For a swarm, pass the same options to orca lead, with --on ADDRESS and --quorum N.",
        "class",
        "quiet");
    html.element("pre", "orca run " + command(info), "dir", "ltr");
    html.element(
        "p",
        "To repeat one iteration after the run, expand it under Slowest iterations or Errors."
            + " --from takes the run's folder.",
        "class",
        "quiet");
    html.end();
  }

  static String command(RunInfo info) {
    List<String> words = new ArrayList<>();
    words.add(test(info));
    new TreeMap<>(info.parameters())
        .forEach((name, value) -> words.add("--param " + quote(name + "=" + value)));
    if (info.scale() != 1) {
      words.add("--scale " + info.scale());
    }
    if (info.pauseScale() != 1) {
      words.add("--pause-scale " + info.pauseScale());
    }
    words.add("--seed " + info.seed());
    if (info.drones().size() > 1) {
      words.add("--drones " + info.drones().size());
    }
    return String.join(" \\\n  ", words);
  }

  /** Returns the command that repeats one iteration. */
  static String command(RunInfo info, String iteration) {
    return Commands.repeat(test(info), quote("orca-out/" + info.runId()), quote(iteration));
  }

  private static String test(RunInfo info) {
    return hasAddress(info) ? quote(info.test()) : "TEST";
  }

  /** Neither a test on the class path nor one that the leader sent has an address to type. */
  private static boolean hasAddress(RunInfo info) {
    return !info.lock().isEmpty() && !info.test().startsWith("inline:");
  }
}
