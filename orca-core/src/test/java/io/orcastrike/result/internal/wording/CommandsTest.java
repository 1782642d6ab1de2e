package io.orcastrike.result.internal.wording;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CommandsTest {
  @Test
  void quotesWordThatWouldStartComment() {
    assertThat(Commands.quote("#1:7", false)).isEqualTo("'#1:7'");
    assertThat(Commands.quote("shop.jar#Cart", false)).isEqualTo("shop.jar#Cart");
  }

  @Test
  void quotesForWindows() {
    assertThat(Commands.quote("C:\\tests\\Shop.java", true)).isEqualTo("C:\\tests\\Shop.java");
    assertThat(Commands.quote("C:\\my tests\\", true)).isEqualTo("\"C:\\my tests\\\\\"");
    assertThat(Commands.quote("-Dorca.scale=2", true)).isEqualTo("\"-Dorca.scale=2\"");
    assertThat(Commands.quote("a=\"b\"&c", true)).isEqualTo("\"a=\"\"b\"\"&c\"");
  }
}
