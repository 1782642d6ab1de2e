package io.orcastrike.benchmarks.diagnosis.faults;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.OutputStreamAppender;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.LoggerFactory;

/** Other processes on the application's machine. They end when the application does. */
final class Machine {
  private Machine() {}

  /** Starts twelve busy processes for each processor, which run for a minute at most. */
  static void crowd() {
    String spin = "while ((SECONDS < 60)) && kill -0 $PPID; do :; done";
    for (int i = 0; i < 12 * Runtime.getRuntime().availableProcessors(); i++) {
      start("bash", "-c", spin);
    }
  }

  /**
   * Sends a logger's lines into a pipe that is read slowly, as a container's output is when its log
   * collector falls behind.
   */
  static void collectSlowly(String name, double bytesPerSecond) {
    Process pipe = start("cat");
    var context = (LoggerContext) LoggerFactory.getILoggerFactory();
    var encoder = new PatternLayoutEncoder();
    encoder.setContext(context);
    encoder.setPattern("%msg%n");
    encoder.start();
    var appender = new OutputStreamAppender<ILoggingEvent>();
    appender.setContext(context);
    appender.setEncoder(encoder);
    appender.setOutputStream(pipe.getOutputStream());
    appender.start();
    Logger logger = context.getLogger(name);
    logger.setAdditive(false);
    logger.addAppender(appender);
    Thread.ofPlatform().daemon().start(() -> collect(pipe.getInputStream(), bytesPerSecond));
  }

  private static void collect(InputStream lines, double bytesPerSecond) {
    byte[] page = new byte[8192];
    try (lines) {
      for (int read = lines.read(page); read >= 0; read = lines.read(page)) {
        LockSupport.parkNanos(Math.round(Duration.ofSeconds(read).toNanos() / bytesPerSecond));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Process start(String... command) {
    try {
      return new ProcessBuilder(command).redirectError(Redirect.DISCARD).start();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
