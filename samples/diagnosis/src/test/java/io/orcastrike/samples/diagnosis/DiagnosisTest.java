package io.orcastrike.samples.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.core.Orca;
import io.orcastrike.junit.LoadTestRunner;
import io.orcastrike.probes.JvmProbe;
import io.orcastrike.probes.PrometheusProbe;
import io.orcastrike.result.Finding;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import java.time.Duration;
import java.util.Map;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The first finding names the fault that was switched on. */
@Timeout(300)
class DiagnosisTest {
  private static final Map<Fault, String> EXPECTED =
      Map.of(
          Fault.POOL, "Hikari",
          Fault.LOCK, "AuditLog",
          Fault.HEAP, "garbage collection",
          Fault.CPU, "running .*(BoxOffice.code|PBKDF2)",
          Fault.DOWNSTREAM, "Payments.charge");

  @Test
  @Tag("machine")
  void namesEachFault() throws Exception {
    tryEachFault("4s", false);
  }

  @RepeatedTest(5)
  @Tag("long")
  void namesEachFaultEveryTime() throws Exception {
    tryEachFault("15s", true);
  }

  private static void tryEachFault(String duration, boolean strict) throws Exception {
    SoftAssertions softly = new SoftAssertions();
    try (BoxOfficeProcess target = BoxOfficeProcess.start()) {
      LoadTestRunner.run(test(target, Fault.NONE, "3s")); // warms up the target
      for (Fault fault : Fault.values()) {
        RunReport report =
            LoadTestRunner.run(
                test(target, fault, duration)
                    .probe(PrometheusProbe.of(target.url() + "/actuator/prometheus"))
                    .probe(JvmProbe.of(Long.toString(target.process().pid()))));
        assertThat(report.targetSeries()).as("%s: %s", fault, report.warnings()).isNotEmpty();
        String first = report.findings().stream().map(Finding::text).findFirst().orElse("none");
        System.out.println("first finding with fault " + fault + ": " + first);
        if (fault == Fault.NONE && report.verdict() == Verdict.FAILED && !strict) {
          continue; // on a busy machine, even the healthy target is slow
        }
        softly
            .assertThat(first)
            .as(fault.name())
            .containsPattern(EXPECTED.getOrDefault(fault, "^none$"));
      }
    }
    softly.assertAll();
  }

  private static Orca.Builder test(BoxOfficeProcess target, Fault fault, String duration) {
    return Orca.test(BoxOfficeTest::new)
        .parameter("server", target.url())
        .parameter("fault", fault.name())
        .parameter("duration", duration)
        .maxLag(Duration.ofSeconds(5));
  }
}
