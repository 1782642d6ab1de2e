package io.orcastrike.api.client;

import io.orcastrike.api.Experimental;
import io.orcastrike.api.Iteration;
import io.orcastrike.api.internal.CheckReturnValue;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * What an iteration offers to a protocol client.
 *
 * <p>Safe for use by the same threads as its iteration. Only Orca implements this interface, and
 * methods may be added to it.
 */
@Experimental
public interface ClientIteration {
  /** Returns a client's view of an iteration. */
  static ClientIteration of(Iteration iteration) {
    return iteration.unwrap(ClientIteration.class);
  }

  /**
   * Returns the name of the iteration's workload, within which users and iterations are numbered.
   */
  String workload();

  /** Returns a new request, which has not begun. Reports show it as a step of this name. */
  @CheckReturnValue
  ClientRequest request(String name);

  /**
   * Tells whether a client may return from a failed request instead of throwing. It may not if the
   * iteration has ended, if the failure may be the drone's own, such as a lack of ports, or during
   * a {@linkplain Iteration#write write}, which would then count as acknowledged.
   */
  boolean mayContinueAfter(Throwable failure);

  /**
   * Returns the value of the W3C {@code traceparent} header for one call, or empty if the iteration
   * is not traced. All values of an iteration have the same trace id, and ask the target to record
   * the trace. Reports list that id, so call this only for a call that will send the header.
   *
   * <p>The first call decides for the whole iteration. A drone traces about two iterations of each
   * scenario a second.
   */
  Optional<String> traceparent();

  /**
   * Logs a request and its response for debugging. {@code orca check --once -v} shows the text, and
   * {@code orca run --http-log} writes it to a file for the first iterations and the first
   * failures.
   *
   * <p>The text belongs to the request that is {@linkplain ClientRequest#run running} on the
   * calling thread, which may have several. For a request that is {@linkplain ClientRequest#record
   * recorded}, call this once, just before and on the same thread.
   *
   * @param text called only if the text will be shown or logged, which may be when the request
   *     ends. It must not throw
   */
  void exchange(Supplier<String> text);

  /**
   * Reports a token of this user. Orca masks the user's last 16 tokens in errors and logs,
   * whichever client or library quotes them. A token of fewer than six characters is not masked.
   */
  void maskToken(String token);

  /**
   * Counts a check, as {@link Iteration#check} does, with a note that {@code orca check --once}
   * shows beside it, such as the expected and the actual value.
   *
   * @param withRequest whether it is the check of a request that has failed, or that fails if the
   *     check does. The default threshold on checks leaves out such failures
   * @param note called only outside of a run
   */
  void check(String name, boolean passed, boolean withRequest, Supplier<String> note);

  /**
   * Runs an action when the scenario's body has returned or thrown, so that a client can finish
   * what the body left open. Actions run on the iteration's thread, newest first, and count towards
   * its time. They can still record steps, and an exception fails the iteration.
   */
  void onEnd(Iteration.Action action);

  /**
   * Reports a call that the test has begun to build, and could forget to send. An iteration that
   * built calls and sent none of them fails. Any call that is left unsent by an iteration that did
   * not fail otherwise is named in one warning for the run.
   *
   * @param step the name of the call's step; empty if it is not known yet
   */
  BuiltCall built(String step);

  /** Tells whether the iteration {@linkplain ClientRequest#awaitLogin awaits a login}. */
  boolean awaitsLogin();

  /** Reports that the user sends a password. */
  void loggingIn();

  /** Reports an optional that the test has received, and could join to a string by mistake. */
  void gave(Optional<String> value);

  /**
   * Tells whether a text has what {@code toString} returns for an optional that this iteration was
   * {@linkplain #gave given}. Only the last 256 values are known.
   */
  boolean hasGivenOptional(String text);

  /** Tells whether this iteration was given any optional. If not, no text needs a search. */
  boolean hasGivenOptional();

  /**
   * Reports a request of a client that can resend requests by itself. A {@linkplain Iteration#write
   * write} in progress may be found twice without counting as duplicated if a request with its id
   * is resent. A resent safe request has that effect only if the write makes no other kind of
   * request.
   *
   * @param isSafe whether the request is meant to change nothing, as a GET in HTTP
   * @param times how often it was sent, from 1, without attempts that the server is known not to
   *     have processed
   * @param mayContain tells whether the request may contain an id; called only if it was resent,
   *     before this method returns
   */
  void sent(boolean isSafe, int times, Predicate<String> mayContain);

  /**
   * Waits for something that is not to be measured, such as the end of a hold. On the iteration's
   * own thread the wait is excluded like a {@link Iteration#pause}, but it is never skipped.
   *
   * @param work must end by itself, as it does with a timeout
   * @return its result
   * @throws ExecutionException if the work failed
   */
  <T> T pauseUntil(Future<T> work) throws InterruptedException, ExecutionException;

  /**
   * Counts a socket or stream as opened. By default, a run fails if too many of them are lost.
   * Pooled connections are not reported.
   *
   * @param protocol what reports and counters call it, such as {@code websocket}
   */
  ConnectionRecorder opened(String protocol);

  /**
   * Returns a stage that completes when the load ends for this user: at the end of its workload,
   * when a ramp down removes the user, or when the run is stopped. It may never complete once the
   * iteration has ended. Dependent actions must not block.
   *
   * <p>Call it only to wait for that end. From then on the iteration is measured once the warm-up
   * is over, even if it began earlier, and its grace period is at least 10 seconds.
   */
  CompletionStage<?> loadEnd();
}
