package io.orcastrike.http.internal.exchange;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.http.internal.encoding.RequestAddress;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class RedirectStepTest {

  @Test
  void rejectsInvalidLocation() {
    assertThatThrownBy(() -> hop("GET").next(302, "ftp://ann:s3cret@x/?key=s3cret"))
        .isInstanceOf(IOException.class)
        .hasMessage(
            "invalid redirect Location \"ftp://***@x/\": URL must not contain credentials; use"
                + " header(\"Authorization\", ...)");
  }

  @Test
  void changesTheMethodAsBrowsersDo() throws IOException {
    for (int status : new int[] {301, 302, 303}) {
      assertThat(next("POST", status).method()).isEqualTo("GET");
      assertThat(next("POST", status).hasBody()).isFalse();
      assertThat(next("HEAD", status).method()).isEqualTo("HEAD");
    }
    assertThat(next("PUT", 303).method()).isEqualTo("GET");
    assertThat(next("DELETE", 302).method()).isEqualTo("DELETE");
    for (int status : new int[] {307, 308}) {
      assertThat(next("POST", status).method()).isEqualTo("POST");
      assertThat(next("POST", status).hasBody()).isTrue();
    }
  }

  @Test
  void ignoresNonRedirectStatuses() throws IOException {
    for (int status : new int[] {200, 201, 300, 304, 305, 404}) {
      assertThat(next("GET", status)).isNull();
    }
    assertThat(hop("GET").next(302, null)).isNull();
    assertThat(hop("GET").next(302, " ")).isNull();
  }

  @Test
  void detectsCrossOriginRedirect() throws IOException {
    RedirectStep away = hop("GET").next(302, "http://shop.example:8080/");

    assertThat(next("GET", 302).isCrossOrigin()).isFalse();
    assertThat(hop("GET").next(302, "https://shop.example/").isCrossOrigin()).isFalse();
    assertThat(hop("GET").next(302, "https://shop.example:444/").isCrossOrigin()).isTrue();
    assertThat(away.isCrossOrigin()).isTrue();
    assertThat(away.next(302, "/further").isCrossOrigin()).isTrue();
    assertThat(away.next(302, "http://shop.example/").isCrossOrigin()).isTrue();
  }

  private static RedirectStep next(String method, int status) throws IOException {
    return hop(method).next(status, "/next");
  }

  private static RedirectStep hop(String method) {
    return new RedirectStep(
        method, RequestAddress.of("http://shop.example/a/b?q=1"), false, true, "", 0);
  }
}
