package io.orcastrike.probes.internal.threads;

import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A way to log, known by the class that is called to write an entry. Later ones may be mere bridges
 * or outlets.
 */
enum Log {
  LOGBACK("Logback", "ch\\.qos\\.logback\\.classic\\.Logger\\."),
  LOG4J("Log4j", "org\\.apache\\.(logging\\.log4j\\.spi\\.AbstractLogger|log4j\\.Category)\\."),
  JBOSS("JBoss LogManager", "org\\.jboss\\.logmanager\\.Logger\\."),
  JUL("java.util.logging", "java\\.util\\.logging\\.Logger\\."),
  PRINT_STREAM("System.out or another PrintStream", "java\\.io\\.PrintStream\\.");

  private final String title;
  private final Pattern pattern;

  Log(String title, String regex) {
    this.title = title;
    pattern = Pattern.compile(regex);
  }

  static Optional<Log> of(String method) {
    return Stream.of(values()).filter(log -> log.pattern.matcher(method).lookingAt()).findFirst();
  }

  String title() {
    return title;
  }
}
