package io.orcastrike.probes.internal.diagnosis;

import static io.orcastrike.probes.internal.diagnosis.Cutoffs.HALF;
import static io.orcastrike.probes.internal.diagnosis.Cutoffs.NOTABLE;

import io.orcastrike.probes.internal.profile.Activity;
import io.orcastrike.probes.internal.profile.DumpHistory;
import io.orcastrike.result.RequestLocation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Accounts for the requests that were delayed in the slow seconds. Threads count first: those
 * requests were at a line of code. Of the rest, some were in the largest queue that the metrics
 * show, or in a call to another service. The remainder was not seen.
 *
 * <p>Each candidate accounts for a share of these requests. If the number of busy threads has a
 * {@link Bottleneck}, they also account for the requests that had no thread.
 */
final class Accounting {
  private final double delayed;
  private final RequestLines lines;
  private final Queues queues;

  /** The pool whose threads seem to work for requests that have no thread of their own. */
  private final Optional<BusyPool> pool;

  private final Optional<Queues.Queue> queue;
  private final Optional<Queues.Queue> calls;

  // The numbers of requests, which add up to the delayed ones.
  private final double atLines;
  private final double queued;
  private final double calling;
  private final double unseen;

  /** Accounts for a run that has slow seconds. */
  Accounting(SlowSeconds seconds, Queues queues, List<DumpHistory> dumps) {
    delayed = new SlowRequests(seconds).delayed();
    this.queues = queues;
    lines = new RequestLines(dumps, seconds, queues);
    double withoutThread = delayed - lines.delayed();
    pool =
        lines.hasBottleneck() || withoutThread < HALF * delayed || queues.hasBacklog()
            ? Optional.empty()
            : lines.poolFor(withoutThread);
    atLines = Math.min(delayed, lines.delayed() + workers());

    // The metrics count threads too, and the time of a call includes its wait for a connection.
    calls = queues.largestCalls();
    boolean hasSlowCalls = calls.filter(it -> it.growth() >= HALF * delayed).isPresent();
    queue =
        queues.largest(lines.waitingForPools(), it -> !(hasSlowCalls && queues.isOversized(it)));
    queued = Math.min(delayed - atLines, queue.map(Queues.Queue::growth).orElse(0.0));
    double ofCalls =
        calls.map(Queues.Queue::growth).orElse(0.0) - queued - lines.count(Activity.HTTP);
    calling = Math.clamp(ofCalls, 0, Math.max(0, delayed - atLines - queued));
    unseen = Math.max(0, delayed - atLines - queued - calling);
  }

  private double workers() {
    return pool.map(each -> each.threads().count()).orElse(0.0);
  }

  List<RequestLocation> locations() {
    List<RequestLocation> rows = new ArrayList<>();
    if (lines.wereWatched()) {
      rows.add(new RequestLocation("at a line of code", atLines));
    }
    String inQueue = queued > 0 ? queue.orElseThrow().description() : "in a queue";
    rows.add(new RequestLocation(inQueue, queued));
    if (calling > 0) {
      calls.ifPresent(it -> rows.add(new RequestLocation(it.description(), calling)));
    }
    rows.add(new RequestLocation("not seen", unseen));
    return rows;
  }

  /** Returns the share of the delayed requests that was not seen. */
  double unseenShare() {
    return unseen / delayed;
  }

  /** Returns all request threads of the slow seconds. */
  Threads threads() {
    return lines.all();
  }

  /** Returns the places among threads and queues at which requests were delayed. */
  List<CandidateFinding> places() {
    // A queue for connections is a cause of its own. Any other may be the queue of a bottleneck.
    boolean hasBottleneck =
        lines.hasBottleneck() || pool.filter(each -> each.limit() > 0).isPresent();
    Optional<Queues.Queue> ofBottleneck =
        queue.filter(each -> hasBottleneck && !each.isForConnections());
    // Calls wait for a bottleneck only if its threads make them, or would read their responses.
    boolean delaysCalls =
        lines.bottleneckDelaysCalls()
            || pool.filter(each -> each.threads().activity() == Activity.HTTP).isPresent();
    double behind =
        hasBottleneck
            ? unseen + (ofBottleneck.isPresent() ? queued : 0) + (delaysCalls ? calling : 0)
            : 0;
    Link rest =
        ofBottleneck
            .map(Queues.Queue::link)
            .orElse(new Link.Threadless(behind, lines.stoodStill()));

    List<CandidateFinding> candidates = new ArrayList<>(lines.candidates());
    lines.bottleneckCandidate(behind).ifPresent(it -> candidates.add(it.delaying(rest)));
    pool.map(it -> lines.follow(it, workers() + behind))
        .ifPresent(it -> candidates.add(hasBottleneck ? it.delaying(rest) : it));
    if (ofBottleneck.isEmpty()) {
      // A full queue turns the other requests away, or makes them wait in front of it.
      queue
          .map(it -> queues.candidate(it, (it.isFull() ? queued + unseen : queued) / delayed))
          .ifPresent(it -> addQueue(it, candidates));
    }
    return candidates;
  }

  /** The threads that wait for a pool say more than its queue, so they take its requests. */
  private static void addQueue(CandidateFinding queue, List<CandidateFinding> candidates) {
    String pool = queue.blame().resource();
    candidates.stream()
        .filter(each -> !pool.isEmpty() && each.blame().resource().equals(pool))
        .findFirst()
        .ifPresentOrElse(
            same -> candidates.set(candidates.indexOf(same), same.plus(queue)),
            () -> candidates.add(queue));
  }

  /** Returns the calls to another service, with any notable queue. */
  Optional<CandidateFinding> slowCalls() {
    Optional<Link> before =
        queued >= NOTABLE * delayed ? queue.map(Queues.Queue::link) : Optional.empty();
    return calls
        .map(it -> queues.candidate(it, calling / delayed))
        .map(it -> before.map(it::delaying).orElse(it));
  }
}
