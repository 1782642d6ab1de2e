package io.orcastrike.probes.internal.diagnosis;

import static java.util.Comparator.comparing;
import static java.util.Comparator.comparingDouble;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.core.internal.text.TextClipper;
import io.orcastrike.probes.internal.diagnosis.Suspect.Blame;
import io.orcastrike.probes.internal.profile.DatabaseRecorder;
import io.orcastrike.probes.internal.profile.DatabaseRecorder.Session;
import io.orcastrike.probes.internal.profile.DatabaseRecorder.State;
import io.orcastrike.probes.internal.profile.DatabaseRecorder.Usage;
import io.orcastrike.result.Finding.Kind;
import io.orcastrike.result.StatementResult;
import io.orcastrike.result.TargetMetric;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Predicate;

/**
 * Names the statement that was running in the slow seconds, or waiting for a lock. If another
 * finding already shows requests waiting for the database, the statement is added to that finding.
 */
final class DatabaseFindings {
  /** More sessions than a single background job has. */
  private static final double SEVERAL = 1.5;

  /** A statement that runs this often for each request is probably in a loop. */
  private static final int MANY_CALLS = 10;

  private static final int MAX_STATEMENT = 200;

  /**
   * What sessions spent their time on.
   *
   * @param lines the evidence as clauses, the culprit first
   * @param share of the delayed requests that it could account for, 0 to 1
   * @param ofConnections the share of the connections that it occupied
   * @param fillsPool whether it occupied most connections, so that requests may queue for one
   * @param isNotable whether it stands out from the database's usual work
   */
  private record Cause(
      String source,
      State state,
      String statement,
      List<String> lines,
      double share,
      double ofConnections,
      boolean fillsPool,
      boolean isNotable) {}

  private DatabaseFindings() {}

  /** Returns the suspects with what the databases add to them, the most important first. */
  static List<Suspect> addTo(
      List<Suspect> others, SlowSeconds seconds, List<DatabaseHistory> databases) {
    Optional<Cause> cause = cause(seconds, databases);
    if (cause.filter(Cause::isNotable).isEmpty() && seconds.neverFast()) {
      cause = cause(seconds.withoutFast(), databases);
    }
    return cause.map(one -> addTo(others, one)).orElse(others).stream()
        .map(
            one ->
                databases.stream()
                    .flatMap(each -> habit(one.blame(), seconds, each).stream())
                    .findFirst()
                    .map(one::and)
                    .orElse(one))
        .toList();
  }

  /** Returns what wastes a database's time or connections, although no statement is slow. */
  private static Optional<String> habit(
      Blame blame, SlowSeconds seconds, DatabaseHistory database) {
    if (blame.kind() == Kind.CONNECTION_POOL && blame.site().isEmpty()) {
      Map<Session, Double> sessions = mean(database, seconds.isSlow());
      double all = sum(sessions);
      sessions.keySet().removeIf(session -> session.state() != State.IDLE_IN_TRANSACTION);
      return Optional.of(sessions)
          .filter(idle -> sum(idle) > Math.max(SEVERAL, Accounting.HALF * all))
          .map(
              idle ->
                  "in the database, %s idle in a transaction after %s"
                      .formatted(
                          Suspect.were(sum(idle), "session"),
                          shown(largest(by(idle, Session::statement)))));
    }
    double requests =
        SlowSeconds.mean(
            seconds.slow(), second -> 1.0 * second.slot().requests() / second.slot().seconds());
    return database.rates(seconds.isSlow(), Usage::calls).entrySet().stream()
        .filter(
            any ->
                blame.kind() == Kind.STATEMENT
                    || blame.resource().equals(DatabaseRecorder.POSTGRESQL))
        .filter(calls -> !known(calls.getKey()).isEmpty())
        .filter(calls -> requests > 0 && calls.getValue() >= MANY_CALLS * requests)
        .max(Map.Entry.comparingByValue())
        .map(
            calls ->
                "the database ran %s about %s times for each request"
                    .formatted(
                        shown(calls.getKey()),
                        Formats.count(Math.round(calls.getValue() / requests))));
  }

  private static List<Suspect> addTo(List<Suspect> others, Cause cause) {
    List<Suspect> all = new ArrayList<>(others);
    // If statements occupy most connections, those connections have not leaked.
    all.removeIf(each -> each.blame().kind() == Kind.CONNECTION_LEAK && cause.fillsPool);
    List<Suspect> symptoms = all.stream().filter(each -> leadsTo(each.blame(), cause)).toList();
    Optional<Suspect> start =
        symptoms.stream().min(comparing(each -> each.blame().site().isEmpty()));
    if (start.isEmpty() && (!cause.isNotable || cause.share < Accounting.HALF)) {
      return others;
    }
    Kind kind = cause.state == State.BLOCKED ? Kind.DATABASE_LOCK : Kind.STATEMENT;
    Blame blame = new Blame(kind, known(cause.statement));
    TargetMetric metric = DatabaseHistory.metric(cause.source, cause.state);
    Suspect alone = new Suspect(metric, cause.lines, cause.share, blame);
    // Rank the statement below any finding that names an unrelated method. The dumps show the
    // requests there, while the statement may come from another client of the database.
    Predicate<Suspect> comesLater =
        each ->
            symptoms.contains(each)
                || (start.isEmpty() && each.blame().site().isEmpty() && each.share() < cause.share);
    int place = (int) all.stream().takeWhile(comesLater.negate()).count();
    all.add(place, start.map(its -> join(its, alone)).orElse(alone));
    start.ifPresent(all::remove);
    return all;
  }

  private static Suspect join(Suspect start, Suspect end) {
    Blame blame = start.blame();
    // A pool that is simply too small is also full of running statements. So the pool keeps the
    // blame, unless the statements wait for a lock. The same holds for any other limit.
    if (blame.kind() != Kind.NETWORK_IO && end.blame().kind() != Kind.DATABASE_LOCK) {
      return start.with(Suspect.concat(start.lines(), end.lines()), blame);
    }
    return start.with(
        Suspect.concat(end.lines(), start.lines()),
        new Blame(end.blame().kind(), end.blame().resource(), blame.site(), blame.handler()));
  }

  /**
   * Tells whether a finding is a symptom of the cause in the database. If the dumps show which
   * method held the pool's connections, the cause must occupy a notable share of them.
   */
  private static boolean leadsTo(Blame blame, Cause cause) {
    return switch (blame.kind()) {
      case NETWORK_IO, THREAD_POOL, EVENT_LOOP, CARRIER_THREAD ->
          blame.resource().equals(DatabaseRecorder.POSTGRESQL);
      case CONNECTION_POOL ->
          cause.isNotable && (blame.site().isEmpty() || cause.ofConnections >= Accounting.NOTABLE);
      default -> false;
    };
  }

  private static Optional<Cause> cause(SlowSeconds seconds, List<DatabaseHistory> databases) {
    return databases.stream()
        .flatMap(database -> cause(seconds, database).stream())
        .max(comparingDouble(Cause::share));
  }

  /**
   * Returns the statement or lock wait that accounts for at least half of the additional busy
   * sessions in the slow seconds.
   */
  private static Optional<Cause> cause(SlowSeconds seconds, DatabaseHistory database) {
    int samples = database.samples(seconds.isSlow()).size();
    Map<Session, Double> slow = mean(database, seconds.isSlow());
    Map<Session, Double> fast = mean(database, seconds.isFast());
    Map<Session, Double> before = by(fast, DatabaseFindings::group);
    Map<Session, Double> during = by(slow, DatabaseFindings::group);
    Map<Session, Double> more = new HashMap<>(during);
    more.replaceAll((group, count) -> count - before.getOrDefault(group, 0.0));
    more.entrySet().removeIf(each -> each.getValue() <= 0 || !isBusy(each.getKey()));
    if (more.isEmpty()) {
      return Optional.empty();
    }
    Session group = largest(more);
    double excess = more.getOrDefault(group, 0.0);
    double count = during.getOrDefault(group, 0.0);
    if (excess < Math.max(sum(more), 1) / 2 || count * samples < Accounting.MIN_SAMPLES) {
      return Optional.empty();
    }
    boolean hasDoubled = excess >= count / 2;
    double ofConnections = count / sum(slow);
    boolean fillsPool = hasDoubled && ofConnections > 0.5 && count > 1;
    double ofWaiting = excess / seconds.delayed();
    // If far more sessions are busy than requests are waiting, they work for another client.
    boolean isNotable =
        fillsPool
            || (hasDoubled && excess >= SEVERAL)
            || (ofWaiting >= 0.5 && excess <= 1.5 * seconds.waiting());
    slow.keySet().removeIf(session -> !group(session).equals(group));
    String statement = largest(by(slow, Session::statement));
    return Optional.of(
        new Cause(
            database.source(),
            group.state(),
            statement,
            describe(group.state(), statement, slow),
            Math.min(1, Math.max(ofWaiting, fillsPool ? ofConnections : 0)),
            ofConnections,
            fillsPool,
            isNotable));
  }

  private static boolean isBusy(Session session) {
    return session.state() == State.RUNNING || session.state() == State.BLOCKED;
  }

  /** One lock may hold up many statements, so all that are blocked form one group. */
  private static Session group(Session session) {
    return new Session(
        session.state(), session.state() == State.RUNNING ? session.statement() : "", null);
  }

  private static List<String> describe(
      State state, String statement, Map<Session, Double> sessions) {
    String subject = "in the database, " + Suspect.were(sum(sessions), "session");
    if (state == State.RUNNING) {
      return List.of(subject + " running " + shown(statement));
    }
    String blocker = largest(by(sessions, DatabaseFindings::blocker));
    String waiting = subject + " waiting for a lock in " + shown(statement);
    return blocker.isEmpty() ? List.of(waiting) : List.of(blocker, waiting);
  }

  private static String blocker(Session session) {
    Session blocker = session.blocker();
    if (blocker == null) {
      return "";
    }
    return "the holder of a database lock was "
        + switch (blocker.state()) {
          case RUNNING -> "running " + shown(blocker.statement());
          case BLOCKED -> "in a deadlock, in " + shown(blocker.statement());
          case IDLE_IN_TRANSACTION -> "idle in a transaction after " + shown(blocker.statement());
          case IDLE -> "idle outside a transaction, as with an advisory lock";
          case MAINTAINING -> "a process of the server, such as autovacuum";
        };
  }

  /** Returns an empty text for the entry that stands for many statements. */
  private static String known(String statement) {
    return statement.equals(StatementResult.OTHER) ? "" : statement;
  }

  private static String shown(String statement) {
    return known(statement).isEmpty()
        ? "a statement whose text is unknown"
        : '"' + TextClipper.statement(statement, MAX_STATEMENT) + '"';
  }

  /**
   * Returns the average number of sessions of each kind in the selected seconds.
   *
   * <p>A busy machine yields few samples of sessions. So the number is also computed from each
   * statement's total execution time, and the larger one counts. Statements that were seen waiting
   * for a lock use only the samples, because execution time includes that wait.
   */
  private static Map<Session, Double> mean(DatabaseHistory database, IntPredicate seconds) {
    List<Map<Session, Integer>> samples = database.samples(seconds);
    Map<Session, Double> mean = new HashMap<>();
    for (Map<Session, Integer> sample : samples) {
      sample.forEach(
          (session, count) -> mean.merge(session, 1.0 * count / samples.size(), Double::sum));
    }
    Map<String, Double> timed = database.occupied(seconds);
    mean.keySet().stream()
        .filter(session -> session.state() == State.BLOCKED)
        .forEach(session -> timed.remove(session.statement()));
    timed.forEach(
        (text, count) -> mean.merge(new Session(State.RUNNING, text, null), count, Math::max));
    return mean;
  }

  private static <K> Map<K, Double> by(Map<Session, Double> sessions, Function<Session, K> key) {
    Map<K, Double> groups = new HashMap<>();
    sessions.forEach((session, count) -> groups.merge(key.apply(session), count, Double::sum));
    return groups;
  }

  private static <K> K largest(Map<K, Double> counts) {
    return counts.entrySet().stream().max(Map.Entry.comparingByValue()).orElseThrow().getKey();
  }

  private static double sum(Map<Session, Double> counts) {
    return counts.values().stream().mapToDouble(Double::doubleValue).sum();
  }
}
