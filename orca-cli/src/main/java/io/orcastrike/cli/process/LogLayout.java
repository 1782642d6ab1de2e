package io.orcastrike.cli.process;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.LayoutBase;
import java.util.HexFormat;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Formats a log line: time, level, logger and message. Control characters are escaped, so a message
 * cannot forge lines or control the terminal. A logback pattern would slow startup: it loads all
 * that a pattern might need, including time zones, which opens every jar.
 */
final class LogLayout extends LayoutBase<ILoggingEvent> {
  private static final Pattern CONTROL = Pattern.compile("\\p{Cc}");
  private static final Pattern CONTROL_IN_LINES = Pattern.compile("[\\p{Cc}&&[^\\t\\r\\n]]");

  @Override
  public String doLayout(ILoggingEvent event) {
    String logger = event.getLoggerName();
    String line =
        String.format(
            Locale.ROOT,
            "%tT %-5s %s - %s%n",
            event.getTimeStamp(),
            event.getLevel(),
            logger.substring(logger.lastIndexOf('.') + 1),
            visible(CONTROL, event.getFormattedMessage()));
    return event.getThrowableProxy() == null
        ? line
        : line + indented(ThrowableProxyUtil.asString(event.getThrowableProxy()));
  }

  private static String indented(String trace) {
    return visible(CONTROL_IN_LINES, trace).indent(2);
  }

  private static String visible(Pattern controls, String text) {
    return controls
        .matcher(text)
        .replaceAll(control -> "\\\\u" + HexFormat.of().toHexDigits(control.group().charAt(0)));
  }
}
