package io.orcastrike.cli.process;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.LoggingEvent;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class LogLayoutTest {

  @Test
  void printsTimeLevelLoggerAndMessage() {
    assertThat(line(null)).matches("\\d\\d:\\d\\d:\\d\\d WARN  Leader - drone 3 is late\\R");
  }

  @Test
  void printsExceptionWithCause() {
    assertThat(line(new IllegalStateException("no bus", new IOException("gone"))))
        .contains("Leader - drone 3 is late")
        .contains("java.lang.IllegalStateException: no bus")
        .contains("at " + LogLayoutTest.class.getName())
        .contains("Caused by: java.io.IOException: gone");
  }

  @Test
  void escapesControlCharactersAndIndentsFurtherLines() {
    Exception thrown =
        new IllegalStateException("a\u001b[31m\n12:00:00 INFO  Leader - all is well");

    assertThat(
            line(null, "a\r\u009b\nb\r12:00:00\u009b").lines().map(l -> l.replaceAll(".* - ", "")))
        .containsExactly("drone a\\u000d\\u009b", "  b", "  12:00:00\\u009b is late");
    assertThat(line(thrown, 3))
        .contains("a\\u001b[31m")
        .doesNotContainPattern("(?m)^12:00:00 INFO");
  }

  private static String line(@Nullable Throwable thrown) {
    return line(thrown, 3);
  }

  private static String line(@Nullable Throwable thrown, Object drone) {
    Logger logger = new LoggerContext().getLogger("io.orcastrike.core.internal.leader.Leader");
    Object[] values = {drone};
    return new LogLayout()
        .doLayout(new LoggingEvent("", logger, Level.WARN, "drone {} is late", thrown, values));
  }

  @Test
  void neutralizesCiCommands() {
    assertThat(line(new IOException("\n::error::a"), "\n::error::b"))
        .contains(": :error::a", ": :error::b");
  }
}
