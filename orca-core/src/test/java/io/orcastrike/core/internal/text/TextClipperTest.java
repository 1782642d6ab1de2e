package io.orcastrike.core.internal.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class TextClipperTest {
  @Test
  void countsEllipsisTowardsLimit() {
    assertThat(TextClipper.clip("abcd", 4)).isEqualTo("abcd");
    assertThat(TextClipper.clip("abcde", 4)).isEqualTo("abc…");
  }

  @Test
  void keepsSurrogatePairsWhole() {
    assertThat(TextClipper.clip("ab🐳c", 4)).isEqualTo("ab…");
    assertThat(TextClipper.clip("a🐳bc", 4)).isEqualTo("a🐳…");
  }

  @Test
  void replacesUnpairedSurrogate() {
    assertThat(TextClipper.text("a\ud83db", 4)).isEqualTo("a?b");
  }

  @Test
  void keepsLongNamesDistinct() {
    String start = "x".repeat(30);
    assertThat(TextClipper.name(start + 1, 20))
        .hasSize(20)
        .isNotEqualTo(TextClipper.name(start + 2, 20));
  }
}
