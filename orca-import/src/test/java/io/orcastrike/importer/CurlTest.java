package io.orcastrike.importer;

import static org.assertj.core.api.Assertions.assertThat;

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
}
