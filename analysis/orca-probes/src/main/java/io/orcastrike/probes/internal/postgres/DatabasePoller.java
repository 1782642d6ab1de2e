package io.orcastrike.probes.internal.postgres;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.core.internal.net.ConnectionError;
import io.orcastrike.probes.internal.diagnosis.Observations;
import io.orcastrike.probes.internal.profile.DatabaseRecorder;
import io.orcastrike.spi.Probe.Recorder;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;

/** Reads one database during one run: its sessions twice a second, and its statements once. */
public final class DatabasePoller implements AutoCloseable {
  /** How long a run waits for the first reading, and for the last. */
  private static final Duration PATIENCE = Duration.ofSeconds(6);

  private static final String NO_ANSWER = "no answer in time";

  /** The states of a connection that failed or broke, and of a server that stops or starts. */
  private static final Set<String> DOWN = Set.of("08001", "08006", "57P01", "57P02", "57P03");

  private static final Set<ConnectionError.Kind> TIMEOUTS =
      Set.of(ConnectionError.Kind.CONNECT_TIMEOUT, ConnectionError.Kind.READ_TIMEOUT);

  private final DatabaseAddress address;
  private final Recorder recorder;
  private final DatabaseRecorder database;
  private final CountDownLatch tried = new CountDownLatch(1);
  private final CountDownLatch closing = new CountDownLatch(1);

  /** Virtual, so that an interrupt ends a read from a server that hangs. */
  private final Thread thread = Thread.ofVirtual().name("orca-database").unstarted(this::run);

  // Used by that thread only.
  private final StatementReader statements;
  private final SessionReader sessions;
  private final Silence silence;
  private Optional<String> obstacle = Optional.empty();
  private int readings;
  private int failures;
  private int resets;
  private String failure = NO_ANSWER;

  /** Whether the server has gone away, and is not back yet. */
  private boolean isDown;

  private DatabasePoller(DatabaseAddress address, Recorder recorder, DatabaseRecorder database) {
    this.address = address;
    this.recorder = recorder;
    this.database = database;
    statements = new StatementReader(database);
    sessions = new SessionReader(database, statements);
    silence = new Silence(database::unanswered);
  }

  /** Starts reading, and waits briefly for the first reading, from which statements count. */
  public static DatabasePoller start(DatabaseAddress address, Recorder recorder)
      throws InterruptedException {
    DatabaseRecorder database =
        recorder.analysis(Observations.class).ofDatabase(address.source(), recorder);
    DatabasePoller poller = new DatabasePoller(address, recorder, database);
    poller.thread.start();
    try {
      poller.tried.await(PATIENCE.toMillis(), MILLISECONDS);
    } catch (InterruptedException e) {
      poller.thread.interrupt();
      throw e;
    }
    return poller;
  }

  /** Reads once more, to cover the end of the load, and reports what was missed. */
  @Override
  public void close() {
    closing.countDown();
    try {
      if (!thread.join(PATIENCE)) {
        thread.interrupt();
        thread.join(PATIENCE.dividedBy(2));
      }
    } catch (InterruptedException _) {
      thread.interrupt();
      Thread.currentThread().interrupt();
    }
  }

  private void run() {
    try {
      boolean mayRetry;
      do {
        mayRetry = connectAndPoll();
        tried.countDown();
      } while (mayRetry && !closing.await(isDown || silence.lasts() ? 250 : 1_000, MILLISECONDS));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException e) { // may quote the server, so it must not be printed as it is
      failure = "unexpected answer: " + e;
      failures++;
      tried.countDown();
    } finally {
      sessions.flush();
      warn();
    }
  }

  /** Returns false if the login was rejected, since more attempts could lock the account. */
  private boolean connectAndPoll() throws InterruptedException {
    boolean isConnected = false;
    boolean isAfterLoad = false;
    Instant asked = Instant.now();
    try (Statistics statistics = new Statistics(address.connect())) {
      isConnected = true;
      database.sized(statistics.tables());
      silence.answered(asked, Instant.now());
      readStatements(statistics);
      tried.countDown();
      // At random times, so as not to fall in step with a steady load.
      for (int tick = 1;
          !closing.await(ThreadLocalRandom.current().nextLong(250, 750), MILLISECONDS);
          tick++) {
        asked = Instant.now();
        sessions.read(statistics);
        if (tick % 2 == 0) {
          readStatements(statistics);
        }
      }
      isAfterLoad = true;
      readStatements(statistics);
      database.sized(statistics.tables());
      return true;
    } catch (SQLException e) {
      String state = Objects.requireNonNullElse(e.getSQLState(), "");
      failure = explain(e, state);
      // A test may start its database late, and stop it after the load.
      if (readings > 0 && !isAfterLoad) {
        noteFailure(e, state, asked, isConnected);
      }
      return !state.startsWith("28");
    }
  }

  private void noteFailure(SQLException error, String state, Instant asked, boolean isConnected) {
    Optional<ConnectionError.Kind> kind = ConnectionError.of(error).map(ConnectionError::kind);
    Instant now = Instant.now();
    if (kind.filter(TIMEOUTS::contains).isPresent()) {
      silence.timedOut(asked, now);
      return;
    }
    silence.answered(asked, now);
    if (!DOWN.contains(state) || kind.equals(Optional.of(ConnectionError.Kind.UNKNOWN_HOST))) {
      failures++;
    } else {
      isDown = true;
      if (!isConnected) {
        database.refused(now);
      }
    }
  }

  private void readStatements(Statistics statistics) throws SQLException {
    obstacle = statistics.obstacle();
    if (obstacle.isEmpty() && !statements.read(statistics) && !isDown) { // a crash resets them too
      resets++;
    }
    isDown = false;
    readings++;
  }

  private void warn() {
    int failed = failures + silence.unconfirmed();
    obstacle.ifPresent(reason -> recorder.warn("no statements: " + reason));
    if (readings == 0) {
      recorder.warn("no data: " + failure);
    } else if (isDown) {
      recorder.warn("lost the connection, and could not connect again: " + failure);
    } else if (failed > 0) {
      recorder.warn("%s failed: %s".formatted(Formats.plural(failed, "reading"), failure));
    } else if (obstacle.isEmpty() && !statements.sawAny()) {
      recorder.warn("no statement completed; check that the target uses this database");
    }
    if (resets > 0) {
      recorder.warn(
          "left out %s of %s, because pg_stat_statements was reset or evicted statements in use; if it is full, raise pg_stat_statements.max"
              .formatted(Formats.count(resets), Formats.plural(readings, "reading")));
    }
  }

  /** The states are in appendix A of PostgreSQL's manual. */
  private String explain(SQLException error, String state) {
    Optional<ConnectionError> connection = ConnectionError.of(error);
    if (connection.isPresent()) {
      return connection.get().text()
          + (readings == 0 ? "; check that the leader can reach the database" : "");
    }
    return String.valueOf(error.getMessage())
            .lines()
            .findFirst()
            .orElse(state)
            .replaceFirst("\\.$", "")
        + switch (state) {
          case "28000", "28P01", "08004" ->
              "; give the login in ORCA_DATABASE_USER and ORCA_DATABASE_PASSWORD"
                  + Statistics.SETUP;
          case "55000" -> "; add it there, and restart the server";
          case "42501" ->
              "; grant the user CONNECT on the database, and USAGE on the extension's schema";
          case "42703" ->
              "; use PostgreSQL 14 or newer, and run ALTER EXTENSION pg_stat_statements UPDATE";
          default -> "";
        };
  }
}
