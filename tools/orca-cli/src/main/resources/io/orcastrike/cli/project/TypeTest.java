package $PACKAGE;

import static io.orcastrike.testkit.OrcaAssertions.assertThat;

import io.orcastrike.junit.OrcaTest;
import io.orcastrike.result.RunReport;

/** Runs the load test: as a smoke test by default, in full with $BUILD test -Dorca.smoke=false. */
class $TYPETest {
  @OrcaTest($TYPE.class)
$GRPC   void answersEveryCall(RunReport report) {
$GRPC     assertThat(report).step("greeter.Greeter/Greet").hasNoErrors();
$HTTP   void servesEveryPage(RunReport report) {
$HTTP     assertThat(report).step("page").hasNoErrors();
  }
}
