package io.orcastrike.probes.internal.postgres;

import io.orcastrike.probes.internal.postgres.Statistics.Backend;
import io.orcastrike.probes.internal.profile.DatabaseRecorder;
import io.orcastrike.probes.internal.profile.DatabaseRecorder.Session;
import io.orcastrike.probes.internal.profile.DatabaseRecorder.State;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Records samples of {@code pg_stat_activity}. A sample is held back until its statements have a
 * text, which they get when they first complete.
 *
 * <p>Used by one thread at a time.
 */
final class SessionReader {
  /** About a minute. */
  private static final int MAX_HELD = 120;

  private record Sample(Instant time, Map<Integer, Backend> backends) {}

  private final DatabaseRecorder recorder;
  private final StatementReader statements;
  private final Deque<Sample> held = new ArrayDeque<>();

  SessionReader(DatabaseRecorder recorder, StatementReader statements) {

    this.recorder = recorder;
    this.statements = statements;
  }

  void read(Statistics statistics) throws SQLException {
    if (statistics.isPrivileged()) {
      held.add(new Sample(Instant.now(), statistics.backends()));
    }
    while (held.size() > MAX_HELD || (!held.isEmpty() && hasTexts(held.getFirst()))) {
      record(held.removeFirst());
    }
  }

  /** Records the samples that are held back. */
  void flush() {
    held.forEach(this::record);
    held.clear();
  }

  private boolean hasTexts(Sample sample) {
    return sample.backends.values().stream()
        .filter(each -> each.isClient() && each.state() != State.IDLE && each.queryId() != 0)
        .allMatch(each -> statements.text(each.queryId()).isPresent());
  }

  private void record(Sample sample) {
    Map<Session, Integer> sessions = new HashMap<>();
    for (Backend backend : sample.backends.values()) {
      if (backend.isClient()) {
        sessions.merge(session(backend, sample.backends), 1, Integer::sum);
      }
    }
    recorder.observed(sample.time, sessions);
  }

  /** Those that wait for a row queue behind each other, so the blocker is the last in the chain. */
  private Session session(Backend backend, Map<Integer, Backend> all) {
    Backend last = backend;
    Set<Integer> seen = new HashSet<>();
    while (all.containsKey(last.blocker()) && seen.add(last.blocker())) {
      last = all.getOrDefault(last.blocker(), last);
    }
    return new Session(
        backend.state(),
        text(backend),
        seen.isEmpty() ? null : new Session(last.state(), text(last), null));
  }

  private String text(Backend backend) {
    return backend.state() == State.IDLE ? "" : statements.text(backend.queryId()).orElse("");
  }
}
