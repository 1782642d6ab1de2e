package io.orcastrike.http.internal.exchange;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class TranscriptTest {
  private static String head(String lines, String secret) {
    return Transcript.head(lines, TokenMask.of(text -> text.replace(secret, "***")));
  }

  @Test
  void masksAllOfASecretWhoseStartLooksLikeALogin() {
    assertThat(head("Location: https://ann:top@hush/hush@shop/cart", "top@hush/hush"))
        .isEqualTo("Location: https://***@shop/cart");
  }

  @Test
  void masksACredentialWhoseNameHoldsASecret() {
    assertThat(head("x-token: hush", "token")).isEqualTo("x-***: ***");
  }
}
