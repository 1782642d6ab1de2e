package io.orcastrike.core.internal.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ForeignTextTest {
  @Test
  void neutralizesCiCommands() {
    assertThat(
            ForeignText.inert(
                "a\n  ::error::b\n\u00a0::add-mask::c\nx ##[set-output name=y]z\nd::e\n"))
        .isEqualTo("a\n  : :error::b\n\u00a0: :add-mask::c\nx ## [set-output name=y]z\nd::e\n");
    assertThat(ForeignText.inert("a\r:::b ###vso[c] ##teamcity[d]"))
        .isEqualTo("a\r: ::b ### vso[c] ## teamcity[d]");
  }

  @Test
  void makesOneLineWithoutControlCharacters() {
    assertThat(ForeignText.line("\033\n::a\r\nb\u009bcdef", text -> text, 10))
        .isEqualTo(": :a b cd…");
  }
}
