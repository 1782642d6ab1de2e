package io.orcastrike.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.cli.TestConsole;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ScreenTest {
  private final TestConsole console = new TestConsole();
  private final Screen screen = console.console().screen();

  @Test
  void forwardsOutput() {
    screen.printed().print("no line yet");
    screen.line(", a line");
    assertThat(console.err()).isEqualTo("no line yet, a line" + System.lineSeparator());
  }

  @Test
  void divertsCompleteLinesToLiveDisplay() {
    List<String> above = new ArrayList<>();
    PrintStream printed = screen.printed();
    screen.divert(above::add);
    printed.print("one\r\ntwo, ");
    assertThat(above).containsExactly("one");
    printed.println("still two");
    screen.line("three\nfour");
    assertThat(above).containsExactly("one", "two, still two", "three", "four");
    screen.restore();
    screen.line("five");
    assertThat(console.err()).isEqualTo("five" + System.lineSeparator());
  }

  @Test
  void neutralizesCiCommandsExceptOrcasOwn() {
    screen.line("a\n::error::forged");
    screen.verbatim("::error::own");

    assertThat(console.err().lines()).containsExactly("a", ": :error::forged", "::error::own");
  }
}
