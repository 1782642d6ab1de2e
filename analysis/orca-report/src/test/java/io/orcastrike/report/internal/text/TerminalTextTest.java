package io.orcastrike.report.internal.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class TerminalTextTest {
  @Test
  void wrapsAtWordsAndTruncatesOverflow() {
    String text = "drone-1 started iterations late: p99 of the lag";
    assertThat(TerminalText.wrapped(text, 24, 3))
        .containsExactly("drone-1 started", "iterations late: p99 of", "the lag");
    assertThat(TerminalText.wrapped(text, 24, 2))
        .containsExactly("drone-1 started", "iterations late: p99...");
    assertThat(TerminalText.wrapped(text, 47, 2)).containsExactly(text);
    assertThat(TerminalText.wrapped("x".repeat(20), 8, 3))
        .containsExactly("xxxxxxxx", "xxxxxxxx", "xxxx");
  }

  @Test
  void shortensNamesSoThatTheyDiffer() {
    List<String> names =
        List.of(
            "grpc.health.v1.Health/Check",
            "grpc.health.v1.Health/Watch",
            "acme.shop.v1.CustomerService/AddShippingAddresses",
            "acme.shop.v1.CustomerService/GetShippingAddresses",
            "open the page with all the offers");
    assertThat(names)
        .map(name -> TerminalText.brief(name, names, 24))
        .containsExactly(
            "grpc...h.v1.Health/Check",
            "grpc...h.v1.Health/Watch",
            "acme.s...ervice/AddShippingAddresses",
            "acme.s...ervice/GetShippingAddresses",
            "open the page with...");
  }

  @Test
  void countsTheColumnsOfWideCharacters() {
    assertThat(TerminalText.columns("\u8ca8\u7269")).isEqualTo(4);
    assertThat(TerminalText.columns("e\u0301")).isEqualTo(1);
    assertThat(TerminalText.brief("\u8ca8\u7269\u8239", 6)).isEqualTo("\u8ca8\u7269\u8239");
    assertThat(TerminalText.brief("\u8ca8\u7269\u8239\u8239", 7)).isEqualTo("\u8ca8\u7269...");
  }
}
