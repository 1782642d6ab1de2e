package io.orcastrike.cli.process;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ShellQuotingTest {
  @Test
  void quotesWordThatWouldStartComment() {
    assertThat(ShellQuoting.quote("#1:7", false)).isEqualTo("'#1:7'");
    assertThat(ShellQuoting.quote("shop.jar#Cart", false)).isEqualTo("shop.jar#Cart");
  }

  @Test
  void quotesForWindows() {
    assertThat(ShellQuoting.quote("C:\\tests\\Shop.java", true)).isEqualTo("C:\\tests\\Shop.java");
    assertThat(ShellQuoting.quote("C:\\my tests\\", true)).isEqualTo("\"C:\\my tests\\\\\"");
    assertThat(ShellQuoting.quote("a=\"b\"&c", true)).isEqualTo("\"a=\"\"b\"\"&c\"");
  }
}
