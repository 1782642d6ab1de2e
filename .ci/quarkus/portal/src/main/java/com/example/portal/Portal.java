package com.example.portal;

import io.orcastrike.core.Orca;
import io.orcastrike.maven.MavenLoader;
import io.orcastrike.result.RunOutcome;
import io.orcastrike.result.RunReport;
import io.quarkus.runtime.QuarkusApplication;
import io.quarkus.runtime.annotations.QuarkusMain;
import java.nio.file.Path;
import java.time.Duration;

/** Leads a test from the Maven repository at the URL in TESTS, and exits with 0 if it passed. */
@QuarkusMain
public class Portal implements QuarkusApplication {
  @Override
  public int run(String... arguments) throws Exception {
    MavenLoader tests =
        MavenLoader.builder()
            .settings(Path.of(System.getenv("MAVEN_SETTINGS")))
            .repository("tests", System.getenv("TESTS"))
            .allow("com.example")
            .build();
    RunOutcome outcome =
        Orca.test(tests, "com.example:load:1.0")
            .maxLag(Duration.ofSeconds(5)) // this is no timing test
            .start()
            .outcome();
    RunReport report = outcome.report();
    System.out.println(report.verdict() + " " + report.iterationTotals() + " " + report.reasons());
    return outcome.passed() ? 0 : 1;
  }
}
