package io.orcastrike.cli.process;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.LoggerFactory;

/** Writes the first iterations and failed requests of a run to a file, until it is closed. */
public final class HttpLog extends AppenderBase<ILoggingEvent> implements AutoCloseable {
  private static final String EXCHANGES = "io.orcastrike.exchanges";

  private final Logger exchanges = (Logger) LoggerFactory.getLogger(EXCHANGES);
  private final PrintWriter writer;

  private HttpLog(PrintWriter writer) {
    this.writer = writer;
  }

  /** Starts the log, creating its folder and overwriting the file. */
  public static HttpLog open(Path file) throws CliException {
    try {
      Files.createDirectories(file.toAbsolutePath().resolveSibling(""));
      HttpLog log = new HttpLog(new PrintWriter(Files.newBufferedWriter(file)));
      log.setContext(log.exchanges.getLoggerContext());
      log.start();
      log.exchanges.setLevel(Level.TRACE);
      log.exchanges.setAdditive(false);
      log.exchanges.addAppender(log);
      return log;
    } catch (IOException e) {
      throw CliException.of(
          "cannot write the --http-log file: " + e,
          file.toAbsolutePath(),
          "the folder is not writable",
          "--http-log http.log");
    }
  }

  @Override
  protected void append(ILoggingEvent event) {
    writer.println("--- " + event.getFormattedMessage().stripTrailing());
    writer.println();
    writer.flush();
  }

  @Override
  public void close() {
    exchanges.detachAppender(this);
    exchanges.setLevel(Level.OFF);
    stop();
    writer.close();
  }
}
