package io.orcastrike.http.internal.encoding;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Locale;
import org.junit.jupiter.api.Test;

class HeaderFieldTest {
  @Test
  void preventsHeaderInjection() {
    for (char c : new char[] {'\r', '\n', 0, 0x7f, '€'}) {
      assertThatThrownBy(() -> new HeaderField("X-Id", "a" + c + "b"))
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageContaining(
              String.format(Locale.ROOT, "found \\u%04x at index 1 (header \"X-Id\")", (int) c));
    }
    assertThatCode(() -> new HeaderField("X-Id", "grün\t!")).doesNotThrowAnyException();
  }

  @Test
  void omitsValueFromError() {
    assertThatThrownBy(() -> new HeaderField("Authorization", "Bearer s3cret\n"))
        .message()
        .doesNotContain("s3cret");
  }

  @Test
  void rejectsInvalidNames() {
    for (String name : new String[] {"", "a b", "a:", "a\r\n", "ä"}) {
      assertThatThrownBy(() -> new HeaderField(name, "v"))
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageStartingWith("header name must be letters, digits and ");
    }
  }

  @Test
  void identifiesHeadersSafeForAnyOrigin() {
    assertThat(new HeaderField("accept", "x").isSafeForAnyOrigin()).isTrue();
    assertThat(new HeaderField("Authorization", "x").isSafeForAnyOrigin()).isFalse();
    assertThat(new HeaderField("X-Api-Key", "x").isSafeForAnyOrigin()).isFalse();
  }
}
