package io.orcastrike.probes.internal.diagnosis;

import io.orcastrike.probes.internal.profile.Activity;
import io.orcastrike.probes.internal.profile.Peer;
import io.orcastrike.probes.internal.profile.SampledThread;
import io.orcastrike.result.Finding.Kind;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Chooses the remedy by the end of a chain, where that says more than the finding's kind. It is
 * stored with the finding, because the chain is not. {@code Remedies} in orca-core has the advice
 * for each kind, which applies to all other findings.
 */
final class Advice {
  private static final Set<Activity> CALLS = Set.of(Activity.HTTP, Activity.SOCKET);

  private static final String READ_PLAN =
      "read the plan of its SQL statement with explain. Often an index is missing";

  private Advice() {}

  /**
   * Returns the remedy, with an offer to watch PostgreSQL if threads wait for it.
   *
   * @param hasDatabaseProbe whether the run watched a database
   */
  static Optional<String> of(CandidateFinding candidate, boolean hasDatabaseProbe) {
    boolean isPostgres = candidate.sqlDatabase().equals(Optional.of(Peer.POSTGRESQL));
    String offer =
        isPostgres && !hasDatabaseProbe ? ". To see the statements, add --database JDBC_URL" : "";
    return candidate
        .shortage()
        .filter(_ -> !(candidate.chain().getLast() instanceof Link.UnusedForATime))
        .map(it -> against(it, candidate))
        .or(() -> ofEnd(candidate, isPostgres && hasDatabaseProbe && flaws(candidate).isEmpty()))
        .map(it -> it + offer);
  }

  private static String against(Link.Measured shortage, CandidateFinding candidate) {
    String cheaper =
        candidate.blame().site().isPresent() ? "make it cheaper" : "make the requests cheaper";
    return switch (shortage.metric().cause()) {
      case CPU ->
          cheaper + ", or add processors. They are full, so doing more at once will not help";
      case CPU_THROTTLING -> cheaper + ", or raise the container's CPU limit";
      default -> "first give the service a larger heap, or find what fills it";
    };
  }

  private static Optional<String> ofEnd(CandidateFinding candidate, boolean areStatementsSound) {
    return switch (candidate.chain().getLast()) {
      case Link.Statement it -> ofStatement(it);
      case Link.Outage it when it.wasSilent() ->
          Optional.of(
              "unless you paused the database yourself, check its machine, and the network that"
                  + " leads to it");
      case Link.UnusedForATime _ ->
          Optional.of(
              "look in the service's log for failed attempts to connect, or for a job at that"
                  + " time");
      case Link.OfThreads it when it.threads().resource().equals(SampledThread.LOG_QUEUE) ->
          Optional.of(
              "the appender is asynchronous already, but its queue is full. Log less, speed up the"
                  + " log's destination, or let the appender drop messages, as Logback's neverBlock"
                  + " does");
      case Link.OfThreads it
          when flaws(candidate).contains(Link.Flaw.REPEATED)
              && !candidate.endsAtJobs()
              && DatabaseFindings.computeInClient(it.threads()) ->
          Optional.of(
              "run the statement less often, since each call costs CPU time in your service. With"
                  + " Spring and Hibernate, a read-only transaction avoids a flush before each"
                  + " query");
      case Link.InParts it
          when it.threads()
              .only(thread -> thread.activity() == Activity.HTTP)
              .isMostOf(it.threads()) ->
          Optional.of(
              "make fewer of those calls, or make them at the same time if they do not depend on"
                  + " each other");
      case Link.Holding it when it.waiting().activity() == Activity.POOL ->
          Optional.of(ofConnections(it, candidate, areStatementsSound));
      case Link.Holding it
          when it.waiting().waitInLibrary() && !it.threads().areCalledBy(it.waiting()) ->
          Optional.of(againstLibraryLock(it.waiting()));
      case Link.AtLine it when it.threads().waitInLibrary() ->
          Optional.of(againstLibraryLock(it.threads()));
      case Link.AtLine it when candidate.blame().kind() == Kind.CPU && it.site().path().isEmpty() ->
          Optional.of(
              "look for a setting that turns off that work, or caches its result. Or give that"
                  + " library less data");
      case Link.Holding it
          when it.waiting().activity() == Activity.LOCK && candidate.isPoolOrQueue() ->
          Optional.of("move slow work out of the locked block, which keeps the pool occupied");
      case Link.OfThreads _
          when candidate.sqlDatabase().isPresent() && candidate.blame().kind() == Kind.NETWORK_IO ->
          Optional.of(READ_PLAN);
      case Link.OfThreads _
          when candidate.sqlDatabase().isPresent()
              && candidate.blame().kind() == Kind.THREAD_POOL
              && !areStatementsSound ->
          Optional.of(
              READ_PLAN + ". If the statement is already fast, let more threads work at once");
      case Link.OfThreads it
          when candidate.blame().kind() == Kind.THREAD_POOL
              && it.threads()
                  .only(thread -> CALLS.contains(thread.activity()))
                  .isMostOf(it.threads()) ->
          Optional.of(
              "the threads mostly wait, so let more of them work at once, unless the server that"
                  + " they call is overloaded");
      default -> Optional.empty();
    };
  }

  private static String againstLibraryLock(Threads waiting) {
    return "the lock is inside a library, behind %s. "
            .formatted(waiting.libraryEntry().orElseThrow())
        + (waiting.site().path().isEmpty()
            ? "Look for a setting that avoids that call, or caches its result"
            : "Make that call less often or faster, for example by reusing its result");
  }

  private static Optional<String> ofStatement(Link.Statement statement) {
    return switch (statement.flaw()) {
      case REPEATED ->
          Optional.of(
              "it is probably in a loop. Fetch the rows together, with a join or an"
                  + " entity graph, or write them in one batch");
      case RETURNS_TOO_MUCH ->
          Optional.of(
              "fetch fewer rows, by letting the statement filter, count or page them. Hibernate"
                  + " pages in memory if a query also fetches a collection");
      case READS_TOO_MUCH, SLOW ->
          Optional.of(
              "read its plan with explain analyze. Often an index is missing, or is not"
                  + " used. If no index can help, cache the result or do without it");
      case NONE -> Optional.empty();
    };
  }

  /** Returns the flaws of the statements that a finding mentions, but does not blame. */
  private static List<Link.Flaw> flaws(CandidateFinding candidate) {
    return candidate.context().stream()
        .map(link -> link instanceof Link.Statement it ? it.flaw() : Link.Flaw.NONE)
        .filter(flaw -> flaw != Link.Flaw.NONE)
        .toList();
  }

  /** A socket whose peer is unknown may lead to the database. */
  private static boolean mayWaitForDatabase(Threads threads) {
    return threads.activity() == Activity.SOCKET
        && threads.peer().map(Peer::isSqlDatabase).orElse(true);
  }

  private static String ofConnections(
      Link.Holding holding, CandidateFinding candidate, boolean areStatementsSound) {
    if (holding.wantsSecondConnection()) {
      return "do not ask for a connection while holding one, as REQUIRES_NEW does inside a"
          + " transaction, or in a listener that runs after its commit";
    }
    if (candidate.endsAtJobs()) {
      return "run fewer of those background tasks at once, or give them a pool of their own";
    }
    if (holding.holders().areInferred()) {
      return "release each connection before that slow work. With Spring and JPA, set"
          + " spring.jpa.open-in-view=false";
    }
    Threads holders = holding.threads();
    if (!mayWaitForDatabase(holders) && !DatabaseFindings.isUsedBy(holders)) {
      return "move that slow work out of the transaction, so that it holds no connection";
    }
    return areStatementsSound
        ? "the pool may be too small. Enlarge it if the database has capacity to spare, or make"
            + " fewer or faster calls"
        : READ_PLAN + ". If its statements are already few and fast, enlarge the pool";
  }
}
