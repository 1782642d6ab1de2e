package io.orcastrike.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.nio.charset.Charset;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WindowsConsoleTest {
  @Test
  void ignoresCaseOfVariables() {
    assertThat(Console.ofWindows(Map.of("Path", "C:\\bin")).get("PATH")).isEqualTo("C:\\bin");
  }

  @Test
  void turnsColorsOffOnlyInClassicConsole() {
    assertThat(Console.ofWindows(Map.of())).containsKey("NO_COLOR");
    assertThat(Console.ofWindows(Map.of("WT_SESSION", "1"))).doesNotContainKey("NO_COLOR");
  }

  @ParameterizedTest
  @CsvSource({"IBM437, café ...", "windows-1252, café …"})
  void printsEllipsisInEveryCodePage(Charset charset, String expected) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();

    new CodePageStream(bytes, true, charset).println("café …");

    assertThat(bytes.toString(charset)).isEqualToIgnoringNewLines(expected);
  }
}
