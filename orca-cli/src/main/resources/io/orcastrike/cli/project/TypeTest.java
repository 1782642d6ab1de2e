package $PACKAGE;

import static io.orcastrike.testkit.OrcaAssertions.assertThat;

import io.orcastrike.junit.OrcaTest;
import io.orcastrike.result.RunReport;

/** Runs the load test: $BUILD test makes it short and small, $BUILD test -Dorca.smoke=false whole. */
class $TYPETest {
  @OrcaTest($TYPE.class)
  void servesEveryPage(RunReport report) {
    assertThat(report).step("page").hasNoErrors();
  }
}
