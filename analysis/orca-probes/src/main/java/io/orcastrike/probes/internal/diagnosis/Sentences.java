package io.orcastrike.probes.internal.diagnosis;

import static io.orcastrike.probes.internal.diagnosis.Averages.mean;
import static io.orcastrike.probes.internal.diagnosis.Averages.sum;
import static io.orcastrike.probes.internal.diagnosis.CandidateFinding.concat;
import static io.orcastrike.probes.internal.diagnosis.Cutoffs.NOTABLE;
import static java.util.Objects.requireNonNullElse;
import static java.util.stream.Collectors.joining;

import io.orcastrike.api.Selector;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.core.internal.text.TextClipper;
import io.orcastrike.probes.internal.diagnosis.SlowSeconds.Second;
import io.orcastrike.probes.internal.profile.Activity;
import io.orcastrike.probes.internal.profile.DatabaseRecorder.Session;
import io.orcastrike.probes.internal.profile.SampledThread;
import io.orcastrike.probes.internal.profile.Site;
import io.orcastrike.result.Finding.Kind;
import io.orcastrike.result.Profile.Frame;
import io.orcastrike.result.StatementResult;
import io.orcastrike.result.TargetMetric;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;

/** Words a chain of waits, from its end back to the requests. */
final class Sentences {
  private static final int MAX_SOURCES = 2;
  private static final int MAX_NAMED = 3;
  private static final int MAX_DEADLOCK_SITES = 3;
  private static final int MAX_PARTS = 4;
  private static final double MIN_PART = 0.05;
  private static final int MAX_STATEMENT = 120;
  private static final int MAX_LABEL = 86;

  /** A share of fewer threads, summed over the dumps, may be far from the truth. */
  private static final int MIN_SIGHTINGS = 30;

  private static final String IN_FRONT =
      ", either in the service or in front of it, for example at a proxy's rate limit";

  private Sentences() {}

  /**
   * Returns the clauses of a finding: one for each link, the culprit first, and then the details.
   */
  static List<String> of(CandidateFinding candidate) {
    List<String> clauses = new ArrayList<>();
    List<String> details = new ArrayList<>();
    for (Link link : concat(candidate.chain().reversed(), candidate.context())) {
      List<String> own = of(link);
      clauses.add(own.getFirst());
      details.addAll(own.subList(1, own.size()));
    }
    clauses.set(0, clauses.getFirst() + where(candidate.sources()));
    return concat(clauses, details);
  }

  /**
   * The same for one of several small places. A share of the delay that comes from dumps is given
   * only if they show the place often enough.
   *
   * @param hasFullPool whether requests waited for a pool. A statement then has little of the delay
   *     itself, even if it causes all of it
   */
  static List<String> withShare(CandidateFinding candidate, int dumps, boolean hasFullPool) {
    List<String> clauses = new ArrayList<>(of(candidate));
    if (hasFullPool && candidate.chain().getLast() instanceof Link.Statement it) {
      String part = Formats.percent(it.ofDatabase());
      clauses.set(0, "%s (%s of the database's time)".formatted(clauses.getFirst(), part));
      return clauses;
    }
    Optional<String> share =
        candidate.chain().getFirst() instanceof Link.OfThreads first
            ? share(candidate.share(), first.threads(), dumps)
            : Optional.of(candidate.share()).filter(it -> it > 0).map(Formats::percent);
    if (candidate.chain().getLast() instanceof Link.AtLine end && end.bottleneck().isEmpty()) {
      String activities =
          end.threads().largeActivities().stream().map(Sentences::briefly).collect(joining(" or "));
      clauses.addFirst(
          "%s of the delay was in %s, %s%s"
              .formatted(
                  share.orElse("some"),
                  end.site().label(),
                  activities,
                  where(candidate.sources())));
    } else {
      share.ifPresent(it -> clauses.set(0, clauses.getFirst() + " (" + it + " of the delay)"));
    }
    return clauses;
  }

  private static Optional<String> share(double share, Threads threads, int dumps) {
    return threads.count() * dumps < MIN_SIGHTINGS
        ? Optional.empty()
        : Optional.of(Formats.percent(share));
  }

  /** Returns a short name for what a finding blames: a statement, a line of code or a resource. */
  static Optional<String> label(CandidateFinding candidate) {
    return switch (candidate.chain().getLast()) {
      case Link.Statement it -> Optional.of(quoted(it.text(), MAX_LABEL));
      case Link.Sessions it ->
          Optional.of(
              quoted(requireNonNullElse(it.usual().blocker(), it.usual()).statement(), MAX_LABEL));
      default -> candidate.blame().site().map(Site::label).or(() -> resource(candidate));
    };
  }

  private static Optional<String> resource(CandidateFinding candidate) {
    boolean isPool =
        candidate.blame().kind() == Kind.CONNECTION_POOL
            || candidate.blame().kind() == Kind.CONNECTION_LEAK;
    return Optional.of(candidate.blame().resource())
        .filter(name -> !name.isEmpty())
        .map(name -> isPool ? "the pool " + name : name);
  }

  /** Returns the clause with which a finding describes the slow seconds. */
  static String when(SlowSeconds seconds) {
    List<Second> slow = seconds.slow();
    if (2 * sum(slow, it -> it.slot().failed()) > sum(slow, it -> it.slot().requests())) {
      return "in the slowest seconds, when most requests failed";
    }
    double p95 = slow.stream().mapToDouble(Second::latency).min().orElseThrow();
    BigDecimal round = new BigDecimal(p95 * 0.999, new MathContext(1, RoundingMode.DOWN));
    SlowRequests requests = new SlowRequests(seconds);
    List<String> names =
        seconds.failed().keySet().stream()
            .filter(
                part ->
                    !seconds.failed().containsKey(Selector.ALL)
                        && requests.waiting(part) < requests.waiting())
            .map(part -> part.step().or(part::scenario).orElseThrow())
            .toList();
    return "while p95%s%s was above %s"
        .formatted(
            names.isEmpty()
                ? ""
                : names.stream().limit(MAX_NAMED).collect(joining(" or ", " in ", "")),
            names.size() > MAX_NAMED ? " or others" : "",
            Formats.duration(Duration.ofNanos(round.movePointRight(9).longValue())));
  }

  /** A wait describes itself, but running threads need their library's method. */
  private static String briefly(Threads threads) {
    return threads.activity() == Activity.RUNNING
        ? threads.description() + threads.libraryMethod().map(" in "::concat).orElse("")
        : threads.description();
  }

  private static List<String> of(Link link) {
    return switch (link) {
      case Link.Measured it -> List.of(measured(it.metric(), it.value()) + inUse(it.inUse()));
      case Link.Threadless it ->
          List.of(
              were(it.requests(), "request")
                  + " waiting without a thread"
                  + (it.mayBeInFront() ? IN_FRONT : ""));
      case Link.AtLine it -> atLine(it);
      case Link.InParts it -> inParts(it.breakdown(), it.dumps());
      case Link.Waiting it ->
          concat(
              List.of(waiting(it)), it.bottleneck().map(Sentences::bottleneck).stream().toList());
      case Link.Holding it ->
          holders(
              it.holders(),
              held(it.waiting()),
              it.wantsSecondConnection()
                  ? "waiting for a second connection"
                  : activities(it.threads()));
      case Link.Working it -> holders(it.workers(), kept(it.pool()), activities(it.threads()));
      case Link.Unused it ->
          List.of(unused(it) + ", so they may have leaked, or be kept between calls");
      case Link.UnusedForATime it ->
          List.of(
              unused(it.pool())
                  + " for a time, so the server behind them may have been down, or a job kept"
                  + " them");
      case Link.Outage it ->
          List.of(outage(it), "while requests " + (it.wereSlow() ? "were slow" : "failed"));
      case Link.Pinned it ->
          concat(
              List.of(it.threads().site().label() + " pinned virtual threads"),
              it.threads().callers());
      case Link.Deadlocked it -> List.of(deadlock(it.threads()));
      case Link.Sessions it -> sessions(it);
      case Link.Statement it ->
          List.of(
              "the statement %s %s"
                  .formatted(quoted(it.text(), MAX_STATEMENT), figures(it) + calls(it)));
    };
  }

  private static String unused(Link.Unused pool) {
    return "%s seen to use the %s"
        .formatted(
            pool.users() < NOTABLE ? "no thread was" : "few threads were", lent(pool.waiting()));
  }

  static String outage(Link.Outage database) {
    return "the database %s%s %s%s"
        .formatted(
            database.name().isEmpty() ? "" : database.name() + " ",
            database.wasSilent() ? "did not answer" : "refused connections",
            database.periods().stream()
                .limit(MAX_NAMED)
                .map(
                    it ->
                        "from %s to %s".formatted(Formats.clock(it.from()), Formats.clock(it.to())))
                .collect(joining(" and ")),
            database.periods().size() > MAX_NAMED ? " and later" : "");
  }

  private static String where(List<String> sources) {
    if (sources.size() > MAX_SOURCES) {
      return ", on %s and %s others".formatted(sources.getFirst(), sources.size() - 1);
    }
    return sources.isEmpty() ? "" : ", on " + String.join(" and ", sources);
  }

  private static String measured(TargetMetric metric, double value) {
    if (metric.cause() == Kind.CPU_CONTENTION) {
      return "the target had to share its machine's CPU with other processes";
    }
    String description = metric.description();
    return switch (metric.kind()) {
      case WAITING, RUNNING -> were(value, "thread") + " " + description;
      case PENDING -> were(value, "call") + " " + description;
      case PAUSED ->
          "the target was " + description + " for " + Formats.percent(value) + " of the time";
      case RETAINED_SHARE ->
          "the heap was still %s full after garbage collection".formatted(Formats.percent(value));
      default -> description + " was at " + Formats.percent(value);
    };
  }

  private static String inUse(OptionalDouble number) {
    return number.isEmpty()
        ? ""
        : ", which had %s in use".formatted(Formats.count(Math.round(number.getAsDouble())));
  }

  private static String bottleneck(Bottleneck bottleneck) {
    return switch (bottleneck.kind()) {
      case EVENT_LOOP -> "an event loop was blocked";
      case CARRIER_THREAD -> "all carrier threads were busy";
      default -> "requests were limited to " + Formats.plural(bottleneck.threads(), "thread");
    };
  }

  private static List<String> atLine(Link.AtLine link) {
    Threads lead = link.threads().usual(SampledThread::activity);
    boolean isOwn = link.site().method().equals(lead.inUsualMethod().site().method());
    String library =
        isOwn ? lead.libraryCall().map(name -> name + ", called from ").orElse("") : "";
    String subject =
        link.bottleneck()
            .map(it -> bottleneck(it) + ", most often")
            .orElse(were(lead.count(), "thread"));
    List<String> clauses = new ArrayList<>();
    clauses.add(
        "%s %s in %s%s".formatted(subject, lead.description(), library, link.site().label()));
    clauses.addAll(isOwn ? lead.callers() : List.of());
    link.threads().largeActivities().stream()
        .skip(1)
        .forEach(
            other ->
                clauses.add(were(other.count(), "thread") + " " + other.descriptionWithCall()));
    return clauses;
  }

  private static List<String> inParts(Breakdown breakdown, int dumps) {
    Threads all = breakdown.inMethod();
    List<Threads> ranked = breakdown.parts();
    double least = Math.min(ranked.getFirst().count(), MIN_PART * all.count());
    List<Threads> parts =
        ranked.stream().filter(part -> part.count() >= least).limit(MAX_PARTS).toList();
    boolean areAlike =
        parts.stream().allMatch(part -> part.description().equals(all.description()));
    List<String> places = new ArrayList<>();
    for (Threads part : parts) {
      int line = breakdown.line(part.any());
      Optional<String> callee =
          breakdown.callee(part.any()).map(Frame::label).or(part::libraryCall);
      places.add(
          share(part.count() / all.count(), all, dumps).orElse("some")
              + callee.map(" in "::concat).orElse(line == 0 ? " in the method itself" : "")
              + (line == 0 ? "" : " at line " + line)
              + (areAlike ? "" : " (" + part.description() + ")"));
    }
    String culprit =
        "%s%s in several parts of %s"
            .formatted(
                were(all.count(), "thread"),
                areAlike ? " " + all.description() : "",
                all.site().label());
    return concat(concat(List.of(culprit), all.callers()), List.of(String.join(", ", places)));
  }

  private static String waiting(Link.Waiting link) {
    Threads threads = link.threads();
    // A database's pool has a name. Any other is known only by the code that uses it.
    return were(threads.count(), "thread")
        + " "
        + link.queue().map(TargetMetric::description).orElse(threads.description())
        + (threads.activity() == Activity.PERMIT ? " in " + threads.site().label() : "")
        + (link.users() >= 0.5
            ? ", while %s using it".formatted(were(link.users(), "thread"))
            : "");
  }

  private static List<String> holders(Holders holders, String action, String activities) {
    if (!holders.haveMethod()) {
      return List.of("several methods " + action);
    }
    Threads usual = holders.named().usual(SampledThread::activity);
    String label = usual.site().label();
    String subject =
        holders.named().isMostOf(holders.all())
            ? label
            : "several methods, most often " + label + ",";
    return concat(
        List.of("%s %s while %s".formatted(subject, action, activities)), usual.callers());
  }

  private static String activities(Threads threads) {
    return threads.largeActivities().stream()
        .map(Threads::descriptionWithCall)
        .collect(joining(" or "));
  }

  /** The frame in which threads wait for a lock tells what the lock guards, such as a cache. */
  private static String held(Threads waiting) {
    return switch (waiting.activity()) {
      case POOL, PERMIT -> "held the " + lent(waiting);
      case CARRIER -> "held the carrier threads";
      default -> "held a lock" + waiting.libraryMethod().map(name -> " in " + name).orElse("");
    };
  }

  private static String lent(Threads waiting) {
    if (waiting.activity() == Activity.POOL) {
      return "database connections";
    }
    return waiting.resource().isEmpty()
        ? "semaphore's permits"
        : "connections or objects of " + waiting.resource();
  }

  private static String kept(BusyPool pool) {
    return pool.limit() == 0
        ? "kept threads of the pool \"%s\" busy".formatted(pool.pool())
        : "kept the pool \"%s\" at its limit of %s"
            .formatted(pool.pool(), Formats.plural(pool.limit(), "thread"));
  }

  private static String deadlock(Threads stuck) {
    String sites =
        stuck.ranked(thread -> thread.root().site().label()).stream()
            .limit(MAX_DEADLOCK_SITES)
            .map(same -> same.any().root().site().label())
            .collect(joining(" and "));
    return "a deadlock blocked %s in %s".formatted(rounded(stuck.count(), "request thread"), sites);
  }

  private static List<String> sessions(Link.Sessions link) {
    String clause =
        "in the database, %s %s"
            .formatted(were(link.count(), "session"), state(link.usual(), "waiting for a lock"));
    Session blocker = link.usual().blocker();
    return blocker == null
        ? List.of(clause)
        : List.of("the holder of a database lock was " + state(blocker, "in a deadlock,"), clause);
  }

  private static String state(Session session, String ifBlocked) {
    String statement = quoted(session.statement(), MAX_STATEMENT);
    return switch (session.state()) {
      case RUNNING -> "running " + statement;
      case BLOCKED -> ifBlocked + " in " + statement;
      case IDLE_IN_TRANSACTION -> "idle in a transaction after " + statement;
      case IDLE -> "idle outside a transaction, as with an advisory lock";
      case MAINTAINING -> "a process of the server, such as autovacuum";
    };
  }

  private static String figures(Link.Statement it) {
    return switch (it.flaw()) {
      case READS_TOO_MUCH ->
          "read %s for %s".formatted(rounded(it.blocks(), "block"), rounded(it.rows(), "row"));
      case RETURNS_TOO_MUCH -> "returned %s for each call".formatted(rounded(it.rows(), "row"));
      case REPEATED -> repeated(it);
      case SLOW, NONE ->
          "took %s for each call in the slow seconds"
              .formatted(Formats.time(Duration.ofNanos(Math.round(it.millis() * 1e6))));
    };
  }

  /** Adds the number of calls to the figures of another flaw, if there were many. */
  private static String calls(Link.Statement it) {
    return it.flaw() != Link.Flaw.REPEATED && it.perIteration() >= StatementFlaws.MANY_CALLS
        ? ", and " + repeated(it)
        : "";
  }

  private static String repeated(Link.Statement it) {
    return "ran an average of %s for each iteration".formatted(rounded(it.perIteration(), "time"));
  }

  private static String quoted(String statement, int maxLength) {
    return statement.isEmpty() || statement.equals(StatementResult.OTHER)
        ? "a statement whose text is unknown"
        : '"' + TextClipper.statement(statement, maxLength) + '"';
  }

  private static String rounded(double mean, String noun) {
    return Formats.plural(Math.round(mean), noun);
  }

  /** Returns {@code 2 threads were}, in whole threads. */
  private static String were(double mean, String noun) {
    return rounded(Math.max(1, mean), noun)
        + (mean < 1.5 ? " was" : " were")
        + (mean < 0.5 ? " sometimes" : "");
  }
}
