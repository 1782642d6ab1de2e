package io.orcastrike.http.internal.cookie;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CookieDateTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "Wed, 21 Oct 2037 07:28:00 GMT",
        "Wednesday, 21-Oct-37 7:28:0 GMT",
        "Wed Oct 21 07:28:00 2037",
        "21/Oct/2037 07:28:00",
        "2037 october 21, 07:28:00+00:00",
        "07:28:00 21 OCT 37"
      })
  void parsesFieldsInAnyOrder(String text) {
    assertThat(CookieDate.of(text)).isEqualTo(Instant.parse("2037-10-21T07:28:00Z"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "soon",
        "1792567680",
        "2037-10-21T07:28:00Z",
        "Wed, 31 Feb 2037 07:28:00 GMT",
        "Wed, 21 Oct 2037 24:00:00 GMT",
        "Wed, 21 Oct 2037"
      })
  void rejectsInvalidDates(String text) {
    assertThat(CookieDate.of(text)).isNull();
  }
}
