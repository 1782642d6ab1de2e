package com.example.consumer;

import io.orcastrike.core.Orca;
import io.orcastrike.core.Run;
import io.orcastrike.report.ResultFiles;
import io.orcastrike.result.IterationTotals;
import io.orcastrike.result.RunReport;
import java.nio.file.Path;

/** An application with a leader in it: says what came of a run, and on which path Orca was. */
public final class ConsumerLeader {
  private ConsumerLeader() {}

  /** Runs a test, and fails unless all of its load was generated and its files were written. */
  public static void main(String[] arguments) throws Exception {
    try (PingServer server = new PingServer()) {
      ResultFiles files = ResultFiles.under(Path.of("target", "runs"));
      Run run = Orca.test(PingTest::new).drones(2).results(files).start();
      RunReport report = run.await();
      if (run.deliveries().failed()) {
        throw new IllegalStateException("the result files were not written: " + run.deliveries());
      }
      IterationTotals totals = report.iterationTotals();
      if (totals.planned() != 40 || !totals.balanced()) {
        throw new IllegalStateException("40 iterations must be accounted for, were " + totals);
      }
      Module module = Orca.class.getModule();
      System.out.printf(
          "%s with %s of %d iterations, by Orca %s on the %s path%n",
          report.verdict(),
          totals.succeeded(),
          totals.planned(),
          report.info().orcaVersion(),
          module.isNamed() ? "module" : "class");
    }
  }
}
