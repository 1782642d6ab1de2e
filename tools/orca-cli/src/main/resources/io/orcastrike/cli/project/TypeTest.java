package $PACKAGE;

import static io.orcastrike.testkit.OrcaAssertions.assertThat;

import io.orcastrike.junit.OrcaTest;
import io.orcastrike.result.RunReport;

/** Runs the load test: as a smoke test by default, in full with $BUILD test -Dorca.smoke=false. */
class $TYPETest {
  @OrcaTest($TYPE.class)
  void passes(RunReport report) {
    assertThat(report).passed();
  }
}
