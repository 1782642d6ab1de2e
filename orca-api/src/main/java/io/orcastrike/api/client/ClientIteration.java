package io.orcastrike.api.client;

import io.orcastrike.api.Experimental;
import io.orcastrike.api.Iteration;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What an iteration offers to a protocol client. {@link Iteration#forClient()} returns it.
 *
 * <p>Safe for use by the same threads as its iteration. Only Orca implements this interface, and
 * methods may be added to it.
 */
@Experimental
public interface ClientIteration {

  /**
   * Returns the name of the iteration's workload, within which users and iterations are numbered.
   */
  String workload();

  /**
   * Runs a step that is one request, whatever steps other threads run meanwhile. Otherwise as
   * {@link Iteration#step}.
   */
  <T extends @Nullable Object> T request(String name, Callable<T> action) throws Exception;

  /**
   * Stops the clock of the calling thread's current request, for work that is no part of it, such
   * as a login. Steps may run meanwhile, and the time still counts in the groups around the
   * request. Outside of a request, it does nothing.
   *
   * @return resumes the request; the same thread must run it once, before the request ends
   */
  Runnable suspendRequest();

  /**
   * Tells whether a client may return from a failed request instead of throwing. It may not if the
   * iteration has ended, if the failure may be the drone's own, such as a lack of ports, or during
   * a {@linkplain Iteration#write write}, which would then count as acknowledged.
   */
  boolean mayContinueAfter(Throwable failure);

  /**
   * Reports the timeout that the client applies to the calling thread's current step. After the
   * load, the step does not count as stuck before that has passed. Of several, the longest counts.
   * Outside of a step, it does nothing.
   */
  void stepTimeout(Duration timeout);

  /**
   * Records a request that began and ended at the given instants, for work that does not fit into
   * one call of {@link Iteration#step}. A message that waited in a buffer is thus timed until it
   * arrived. A failure is reported as an error of the step, and fails the iteration only if it is
   * also thrown. Does nothing once the iteration has ended.
   *
   * @param beginNanos when the step began, by {@link System#nanoTime()}
   * @param endNanos when it ended, by the same clock
   * @param failure why the step failed, or null if it succeeded
   * @throws IllegalArgumentException if the end is before the beginning
   */
  default void recordRequest(
      String name, long beginNanos, long endNanos, @Nullable Throwable failure) {
    recordRequest(name, beginNanos, endNanos, failure, "", 0, 0);
  }

  /** Records such a request with its response, which is described as for {@link #responded}. */
  void recordRequest(
      String name,
      long beginNanos,
      long endNanos,
      @Nullable Throwable failure,
      String status,
      long sentBytes,
      long receivedBytes);

  /**
   * Records a {@linkplain Iteration#recordPhase phase} that began and ended at the given instants.
   * Otherwise as {@link #recordRequest}.
   */
  void recordPhase(
      String request, String phase, long beginNanos, long endNanos, @Nullable Throwable failure);

  /**
   * Dates back the end of the calling thread's current step, to when its client read the last byte
   * of the response. If the step succeeds, it is recorded as having ended then. The times of outer
   * steps and of the scenario do not change. Outside of a step, it does nothing.
   *
   * @param ago how long ago the response arrived; a negative value counts as zero
   */
  void stepEnded(Duration ago);

  /**
   * Returns by how much the calling thread's current request began late, or else its next one will.
   * That is part of the request's time, and is zero except for an arrival's first request. A client
   * adds it to a time that users wait for, such as that to a stream's first event.
   */
  Duration stepDelay();

  /**
   * Reports the response to the calling thread's current step, whether or not the step accepts it.
   * Results count the statuses and add the sizes. The last call counts. Outside of a step, it does
   * nothing.
   *
   * @param status such as {@code 200} or {@code NOT_FOUND}; empty if there was no response
   * @param sentBytes of the request's body
   * @param receivedBytes of the response's body
   */
  void responded(String status, long sentBytes, long receivedBytes);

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
   * {@code orca run --http-log} writes it to a file for the first iterations.
   *
   * @param text called only if the text will be shown or logged
   */
  void exchange(Supplier<String> text);

  /**
   * Describes the outcome of the calling thread's current step in a few words, such as a status.
   * {@code orca check --once} shows the last such text on the step's line.
   *
   * @param text called only outside of a run
   */
  void note(Supplier<String> text);

  /**
   * Counts a check, as {@link Iteration#check} does, with a note that {@code orca check --once}
   * shows beside it, such as the expected and the actual value.
   *
   * @param note called only outside of a run
   */
  void check(String name, boolean passed, Supplier<String> note);

  /**
   * Describes the calling thread's current step for the file that {@code --request-log} writes.
   * Outside of a step, it does nothing.
   *
   * @param details called only if there is such a file, when the step ends; by another thread if
   *     the step is stuck. It must not block or throw
   */
  void describe(Supplier<RequestDetails> details);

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
