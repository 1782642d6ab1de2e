package io.orcastrike.importer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

/** Generated tests are compiled and replayed by the tests of orca-cli. */
class CurlTest {
  @Test
  void generatesOneCallWithoutThePassword() {
    TestFromRecording test =
        TestFromRecording.ofCurl("curl -u ann:hunter2 http://shop.example/cart", "CartTest");

    assertThat(test.calls()).isOne();
    assertThat(test.secrets()).hasSize(1);
    assertThat(test.source()).contains("class CartTest", "/cart").doesNotContain("hunter2");
  }

  @Test
  void joinsLinesThatEndWithCrLf() {
    TestFromRecording test =
        TestFromRecording.ofCurl(
            "curl http://shop.example/cart \\\r\n  -H 'X-Shop: a' \\\r\n-s", "CartTest");

    assertThat(test.source()).contains("/cart", "X-Shop");
  }

  @Test
  void rejectsQuotingForCmd() {
    assertThatThrownBy(
            () -> TestFromRecording.ofCurl("curl ^\"http://shop.example/^\"", "CartTest"))
        .hasMessageContaining("Copy as cURL (bash)");
  }
}
