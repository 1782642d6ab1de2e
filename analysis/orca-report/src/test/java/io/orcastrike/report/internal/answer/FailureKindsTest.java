package io.orcastrike.report.internal.answer;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.result.ErrorKey;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FailureKindsTest {
  @ParameterizedTest
  @CsvSource({
    "1, CANCELLED",
    "4, DEADLINE_EXCEEDED",
    "13, INTERNAL",
    "16, UNAUTHENTICATED",
    "17, status 17",
    "-1, status -1",
    "0, IOException",
    "200, IOException",
    "503, status 503",
    "1000, close code 1000 (normal closure)",
    "1006, close code 1006 (abnormal closure)",
    "1011, close code 1011 (internal error)",
    "1015, close code 1015 (TLS handshake)",
    "1016, close code 1016",
    "4401, close code 4401"
  })
  void namesTheCodesOfTheProtocolsInUse(int status, String name) {
    assertThat(new FailureKinds(true, true).name(error(status))).isEqualTo(name);
  }

  @ParameterizedTest
  @CsvSource({"13", "1006"})
  void keepsTheNumberOfAnotherProtocol(int status) {
    assertThat(new FailureKinds(false, false).name(error(status))).isEqualTo("status " + status);
  }

  private static ErrorKey error(int status) {
    return new ErrorKey("shop", "order", "java.io.IOException", status, "");
  }
}
