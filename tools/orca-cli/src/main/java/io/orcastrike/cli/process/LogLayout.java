package io.orcastrike.cli.process;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.LayoutBase;
import io.orcastrike.core.internal.text.ForeignText;
import java.util.HexFormat;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Formats a log line: time, level, logger and message. Further lines are indented and control
 * characters are escaped, so a message cannot forge lines or CI commands, or control the terminal.
 * A logback pattern would slow startup: it loads all that a pattern might need, including time
 * zones, which opens every jar.
 */
final class LogLayout extends LayoutBase<ILoggingEvent> {
  private static final Pattern LINE_END = Pattern.compile("\\r?\\n");
  private static final Pattern CONTROL = Pattern.compile("\\p{Cc}");
  private static final Pattern CONTROL_IN_LINES = Pattern.compile("[\\p{Cc}&&[^\\t\\r\\n]]");

  @Override
  public String doLayout(ILoggingEvent event) {
    String logger = event.getLoggerName();
    String[] message = LINE_END.split(event.getFormattedMessage(), 2);
    String line =
        String.format(
            Locale.ROOT,
            "%tT %-5s %s - %s%n",
            event.getTimeStamp(),
            event.getLevel(),
            logger.substring(logger.lastIndexOf('.') + 1),
            visible(CONTROL, message[0]));
    if (message.length > 1) {
      line += indented(message[1]);
    }
    return ForeignText.inert(
        event.getThrowableProxy() == null
            ? line
            : line + indented(ThrowableProxyUtil.asString(event.getThrowableProxy())));
  }

  private static String indented(String lines) {
    return visible(CONTROL_IN_LINES, lines).indent(2);
  }

  private static String visible(Pattern controls, String text) {
    return controls
        .matcher(text)
        .replaceAll(control -> "\\\\u" + HexFormat.of().toHexDigits(control.group().charAt(0)));
  }
}
