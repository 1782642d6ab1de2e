package io.orcastrike.probes.internal.diagnosis;

import static io.orcastrike.probes.internal.diagnosis.Averages.sum;
import static io.orcastrike.probes.internal.diagnosis.Cutoffs.HALF;
import static io.orcastrike.probes.internal.diagnosis.Cutoffs.MIN_SAMPLES;
import static io.orcastrike.probes.internal.diagnosis.Cutoffs.NOTABLE;
import static java.util.Comparator.comparing;
import static java.util.Comparator.comparingDouble;

import io.orcastrike.probes.internal.diagnosis.CandidateFinding.Blame;
import io.orcastrike.probes.internal.profile.Activity;
import io.orcastrike.probes.internal.profile.DatabaseRecorder;
import io.orcastrike.probes.internal.profile.DatabaseRecorder.Session;
import io.orcastrike.probes.internal.profile.DatabaseRecorder.State;
import io.orcastrike.probes.internal.profile.SampledThread;
import io.orcastrike.result.Finding.Kind;
import io.orcastrike.result.StatementResult;
import io.orcastrike.result.TargetMetric;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;

/**
 * Continues a chain that ends in a watched database, to the statement or lock that took the time. A
 * dump does not show a thread's statement, so that needs a place that the database mostly worked
 * for.
 */
final class DatabaseFindings {
  /** More sessions than a single background job has. */
  private static final double SEVERAL = 1.5;

  /** Code that sends statements, and turns their rows into objects. */
  private static final Pattern CLIENT =
      Pattern.compile(
          "org\\.(postgresql|hibernate(?!\\.validator)|jooq|springframework\\.jdbc)\\.");

  /**
   * What sessions spent their time on.
   *
   * @param end their statement with its figures, if it has any and is not blocked; else the
   *     sessions
   * @param share of the delayed requests that it could account for, 0 to 1
   * @param fillsPool whether it occupied most connections, so that requests may queue for one
   * @param isNotable whether it stands out from the database's usual work
   */
  private record SessionWork(
      String source,
      Link.Sessions sessions,
      Link end,
      double share,
      boolean fillsPool,
      boolean isNotable) {}

  /** The request threads that used the database, at any place. */
  private final Threads clients;

  private final SlowSeconds seconds;
  private final SlowRequests slowRequests;
  private final List<DatabaseHistory> databases;
  private final Optional<SessionWork> busiest;
  private final Optional<Link.Statement> wasteful;

  DatabaseFindings(Threads requests, SlowSeconds seconds, List<DatabaseHistory> databases) {
    clients = requests.only(DatabaseFindings::isUsedBy);
    this.seconds = seconds;
    this.slowRequests = new SlowRequests(seconds);
    this.databases = databases;
    busiest = busiestWork();
    wasteful =
        databases.stream()
            .flatMap(each -> new StatementFlaws(each, seconds).mostWasteful().stream())
            .findFirst();
  }

  /** Returns the candidates with what the databases add to them, the most important first. */
  List<CandidateFinding> addTo(List<CandidateFinding> others) {
    List<CandidateFinding> all = new ArrayList<>(others);
    // If statements occupy most connections, those connections have not leaked.
    all.removeIf(
        each ->
            each.blame().kind() == Kind.CONNECTION_LEAK
                && busiest.filter(SessionWork::fillsPool).isPresent());
    List<CandidateFinding> symptoms = all.stream().filter(this::leadsToDatabase).toList();
    if (symptoms.isEmpty()) {
      busiest
          .filter(it -> it.isNotable && it.share >= HALF && !isSound(it.end))
          .filter(
              it ->
                  !(it.end instanceof Link.Statement)
                      || all.stream().noneMatch(DatabaseFindings::isUsedBy))
          .ifPresent(it -> addAlone(it, all));
    } else {
      CandidateFinding start =
          Collections.min(symptoms, comparing(each -> each.blame().site().isEmpty()));
      int place = all.indexOf(symptoms.getFirst());
      all.remove(start);
      all.add(place, continued(start, end(start).orElseThrow()));
    }
    all.replaceAll(each -> idleTransactions(each).map(each::noting).orElse(each));
    return all;
  }

  /**
   * Ranks a statement below any method in which most requests were seen, since it may be another
   * client's.
   */
  private static void addAlone(SessionWork work, List<CandidateFinding> all) {
    long place =
        all.stream()
            .takeWhile(
                each ->
                    (each.blame().site().isPresent() && each.isDominant())
                        || each.share() >= work.share)
            .count();
    TargetMetric metric = DatabaseHistory.metric(work.source, work.sessions.usual().state());
    all.add(
        (int) place, new CandidateFinding(metric, List.of(work.end), work.share, blame(work.end)));
  }

  /** The share of a small place is not that of a statement, so only a lock continues its chain. */
  private boolean leadsToDatabase(CandidateFinding place) {
    return end(place)
        .filter(it -> place.isDominant() || blame(it).kind() == Kind.DATABASE_LOCK)
        .isPresent();
  }

  /** Returns what a chain leads to in the database, if anything. */
  private Optional<Link> end(CandidateFinding start) {
    Optional<Threads> threads = start.lastThreads();
    if (threads.isEmpty()) {
      return start.blame().kind() == Kind.CONNECTION_POOL
          ? busiest.filter(SessionWork::isNotable).map(SessionWork::end).or(() -> wasteful)
          : Optional.empty();
    }
    if (!isUsedBy(threads.get())) {
      // The rows may be what the threads compute with.
      return wasteful
          .filter(
              it ->
                  it.flaw() == Link.Flaw.RETURNS_TOO_MUCH
                      && threads.get().activity() == Activity.RUNNING)
          .map(Link.class::cast);
    }
    // Time inside the database points to a statement, and time outside it to round trips and rows.
    double count = threads.get().count();
    Set<String> methods = threads.get().by(thread -> thread.site().method()).keySet();
    double elsewhere = clients.only(thread -> !methods.contains(thread.site().method())).count();
    if (elsewhere < HALF * count
        && wasteful.filter(it -> busyBeside(it) < HALF * count).isPresent()) {
      return Optional.of(wasteful.get());
    }
    // Some sessions worked for these threads only if the other threads cannot account for them all.
    return busiest
        .filter(it -> it.sessions.count() - elsewhere >= NOTABLE * count)
        .map(SessionWork::end);
  }

  /**
   * Returns a statement with a flaw to put before some places, however small its share of the
   * delay: its work also slows down the rest. There is none if another place has most of what was
   * seen.
   *
   * @param seen the share of the delayed requests that were seen in the service
   */
  Optional<CandidateFinding> suspect(List<CandidateFinding> places, double seen) {
    return databases.stream().flatMap(each -> suspect(each, places, seen).stream()).findFirst();
  }

  private Optional<CandidateFinding> suspect(
      DatabaseHistory database, List<CandidateFinding> places, double seen) {
    Map<Session, Double> sessions = mean(database, seconds.isSlow());
    sessions.keySet().removeIf(session -> !isBusy(session));
    double busy = sum(sessions);
    if (isOfOtherClient(busy) || places.stream().anyMatch(each -> explains(each, busy, seen))) {
      return Optional.empty();
    }
    // Time inside the database points to a heavy statement, and time in its client to wasted trips.
    boolean isInClient =
        places.stream()
            .flatMap(each -> each.lastThreads().stream())
            .filter(DatabaseFindings::isUsedBy)
            .limit(1)
            .anyMatch(it -> computeInClient(it) || busy < HALF * it.count());
    StatementFlaws all = new StatementFlaws(database, seconds);
    return all.mostWasteful()
        .filter(_ -> isInClient)
        .or(all::heavyWithFlaw)
        .or(all::mostWasteful)
        .map(
            it ->
                new CandidateFinding(
                    DatabaseHistory.metric(database.source(), State.RUNNING),
                    List.of(it),
                    sessions.getOrDefault(new Session(State.RUNNING, it.text(), null), 0.0)
                        / Math.max(busy, slowRequests.delayed()),
                    blame(it)));
  }

  /** Tells whether a place explains the delay better than a statement that is not tied to it. */
  private boolean explains(CandidateFinding place, double busySessions, double seen) {
    Kind kind = place.blame().kind();
    if (kind == Kind.STATEMENT || kind == Kind.DATABASE_LOCK) {
      return true;
    }
    if (kind == Kind.CONNECTION_POOL && place.lastThreads().isEmpty() && busySessions >= SEVERAL) {
      return false; // its connections probably lead to the database
    }
    if (isUsedBy(place)) {
      return place.isDominant()
          && (place.endsAtJobs()
              || place.context().stream().anyMatch(Link.Statement.class::isInstance));
    }
    return place.isDominant()
        || place.share() > Math.max(HALF * seen, busySessions / slowRequests.delayed());
  }

  /** If far more sessions are busy than requests are waiting, they work for another client. */
  private boolean isOfOtherClient(double sessions) {
    return sessions > 1.5 * slowRequests.waiting();
  }

  /** A statement without a flaw may be as fast as it can be, so it is never blamed. */
  private static boolean isSound(Link end) {
    return end instanceof Link.Statement it && it.flaw() == Link.Flaw.NONE;
  }

  /**
   * Returns how many sessions were blocked, or ran another statement. A loop may commit each row.
   */
  private double busyBeside(Link.Statement statement) {
    return databases.stream()
        .flatMap(each -> mean(each, seconds.isSlow()).entrySet().stream())
        .filter(each -> isBusy(each.getKey()) && !each.getKey().statement().startsWith("COMMIT"))
        .filter(each -> !each.getKey().equals(new Session(State.RUNNING, statement.text(), null)))
        .mapToDouble(Map.Entry::getValue)
        .sum();
  }

  /** Tells whether most of the threads wait for PostgreSQL, or compute in its client. */
  static boolean isUsedBy(Threads threads) {
    return threads.only(DatabaseFindings::isUsedBy).isMostOf(threads);
  }

  private static boolean isUsedBy(SampledThread thread) {
    return thread.resource().equals(DatabaseRecorder.POSTGRESQL)
        || (thread.activity() == Activity.RUNNING
            && thread.frames().stream().anyMatch(at -> CLIENT.matcher(at.type()).lookingAt()));
  }

  private static boolean isUsedBy(CandidateFinding place) {
    return place
        .lastThreads()
        .filter(it -> it.only(DatabaseFindings::isUsedBy).count() >= NOTABLE * it.count())
        .isPresent();
  }

  /** Tells whether the threads compute in the client for longer than round trips would explain. */
  static boolean computeInClient(Threads threads) {
    Threads running = threads.only(thread -> thread.activity() == Activity.RUNNING);
    return isUsedBy(running) && running.count() > (1 - NOTABLE) * threads.count();
  }

  private CandidateFinding continued(CandidateFinding start, Link end) {
    Blame own = blame(end);
    return own.kind() == Kind.DATABASE_LOCK || takesBlame(end, start)
        ? start.leadingTo(
            end,
            new Blame(own.kind(), own.resource(), start.blame().site(), start.blame().handler()))
        : start.noting(end);
  }

  /**
   * A pool that is simply too small is also full of statements, so only one with a flaw takes its
   * blame.
   */
  private boolean takesBlame(Link end, CandidateFinding start) {
    Kind kind = start.blame().kind();
    if (!start.isPoolOrQueue() && kind != Kind.CPU) {
      return kind == Kind.NETWORK_IO && !isSound(end);
    }
    // A job may well go through many rows. And without dumps, it is unknown where the time went.
    boolean delaysRequests =
        start.lastThreads().filter(DatabaseFindings::isUsedBy).isPresent() && !start.endsAtJobs();
    return end instanceof Link.Statement statement
        && switch (statement.flaw()) {
          case NONE -> false;
          case READS_TOO_MUCH, SLOW -> busiest.filter(it -> occupiesMostOf(start, it)).isPresent();
          case RETURNS_TOO_MUCH -> delaysRequests;
          case REPEATED -> delaysRequests && !computeInClient(start.lastThreads().orElseThrow());
        };
  }

  /**
   * A statement may need all that it reads, as a sum does, so it must also take most of the time.
   */
  private static boolean occupiesMostOf(CandidateFinding start, SessionWork work) {
    return start
        .lastThreads()
        .map(threads -> work.sessions.count() >= HALF * threads.count())
        .orElse(work.share >= HALF);
  }

  private static Blame blame(Link end) {
    return switch (end) {
      case Link.Statement it -> new Blame(Kind.STATEMENT, it.text());
      case Link.Sessions it ->
          new Blame(
              it.usual().state() == State.BLOCKED ? Kind.DATABASE_LOCK : Kind.STATEMENT,
              known(it.usual().statement()));
      default -> throw new IllegalArgumentException("not in a database: " + end);
    };
  }

  /** Returns the sessions that waste most connections of a pool whose holders are unknown. */
  private Optional<Link> idleTransactions(CandidateFinding pool) {
    if (pool.blame().kind() != Kind.CONNECTION_POOL || pool.blame().site().isPresent()) {
      return Optional.empty();
    }
    for (DatabaseHistory database : databases) {
      Map<Session, Double> sessions = mean(database, seconds.isSlow());
      double all = sum(sessions);
      sessions.keySet().removeIf(session -> session.state() != State.IDLE_IN_TRANSACTION);
      if (sum(sessions) > Math.max(SEVERAL, HALF * all)) {
        return Optional.of(new Link.Sessions(largest(sessions), sum(sessions)));
      }
    }
    return Optional.empty();
  }

  private Optional<SessionWork> busiestWork() {
    return databases.stream()
        .flatMap(database -> busiestWork(database).stream())
        .max(comparingDouble(SessionWork::share));
  }

  /**
   * Returns the statement or lock wait that accounts for at least half of the additional busy
   * sessions in the slow seconds.
   */
  private Optional<SessionWork> busiestWork(DatabaseHistory database) {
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
    if (excess < sum(more) / 2 || count * samples < MIN_SAMPLES) {
      return Optional.empty();
    }
    boolean hasDoubled = excess >= count / 2;
    double ofConnections = count / sum(slow);
    boolean fillsPool = hasDoubled && ofConnections > 0.5 && count > 1;
    double ofWaiting = excess / slowRequests.delayed();
    boolean isNotable =
        fillsPool
            || (hasDoubled && excess >= SEVERAL)
            || (ofWaiting >= HALF && !isOfOtherClient(excess));
    slow.keySet().removeIf(session -> !group(session).equals(group));
    String statement = largest(by(slow, Session::statement));
    Session blocker =
        largest(by(slow, session -> Optional.ofNullable(session.blocker()))).orElse(null);
    Link.Sessions sessions =
        new Link.Sessions(new Session(group.state(), statement, blocker), count);
    Link end =
        group.state() == State.RUNNING
            ? new StatementFlaws(database, seconds)
                .of(statement)
                .map(Link.class::cast)
                .orElse(sessions)
            : sessions;
    return Optional.of(
        new SessionWork(
            database.source(),
            sessions,
            end,
            Math.min(1, Math.max(ofWaiting, fillsPool ? ofConnections : 0)),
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

  /** Returns an empty text for the entry that stands for many statements. */
  private static String known(String statement) {
    return statement.equals(StatementResult.OTHER) ? "" : statement;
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
}
