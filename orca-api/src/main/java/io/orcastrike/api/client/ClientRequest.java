package io.orcastrike.api.client;

import io.orcastrike.api.Experimental;
import io.orcastrike.api.Iteration;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One request that a client makes. {@link ClientIteration#request} returns it. The client reports
 * what it learns to this object, which is recorded once: by {@link #run}, or by {@link #record} if
 * no thread waits for the response. A client may also do neither, as when it only adds a phase to a
 * stream that it has recorded before; the request is then not counted.
 *
 * <pre>{@code
 * ClientRequest request = ClientIteration.of(it).request("get").timeout(timeout);
 * return request.run(() -> {
 *   Answer answer = connection.send(command);
 *   request.responded(answer.status(), command.length, answer.length());
 *   return answer;
 * });
 * }</pre>
 *
 * <p>Once the request has been recorded, only phases can be added: any other report throws {@link
 * IllegalStateException}. For a request or phase that comes after the end of its iteration, see
 * {@link Iteration}.
 *
 * <p>Used by one thread at a time. Only Orca implements this interface, and methods may be added to
 * it.
 */
@Experimental
public interface ClientRequest {
  /**
   * Reports the timeout that the client applies; Orca does not enforce it. After the load, the
   * request does not count as stuck before it has passed. Of several, the longest counts. Call it
   * before or during {@link #run}. A request that does not run uses {@link #mayWait} instead.
   *
   * @return this request
   */
  ClientRequest timeout(Duration timeout);

  /**
   * Reports a timeout for a wait outside of {@link #run}, such as for a future or for a stream's
   * next message. After the load, the step in which this request was created, if any, does not
   * count as stuck before its longest timeout has passed.
   */
  void mayWait(Duration timeout);

  /**
   * Makes this a wait for a message. The diagnosis then also looks at the service's message
   * listeners.
   *
   * @return this request
   * @throws IllegalStateException if the request has begun or been recorded
   */
  ClientRequest asWait();

  /**
   * Marks this as a request of a login whose token all users share. A threshold on the times of
   * each request skips a name that only such requests have.
   */
  default void inSharedLogin() {}

  /**
   * Runs what causes the message of a running {@linkplain #asWait wait}; any thread may call it.
   * Steps of the action are requests of their own, and their time also counts for the wait. If the
   * action runs a step and throws, and {@link #run} fails, the wait is not recorded. If {@code run}
   * fails while a step of the action is still running, that step fails in place of the wait.
   *
   * @return what the action returned
   * @throws Exception what the action threw
   */
  <T extends @Nullable Object> T trigger(Callable<T> action) throws Exception;

  /**
   * Runs and times an action on the calling thread, and records it as this request.
   *
   * @return what the action returned
   * @throws IllegalStateException if the request has been run or recorded before
   * @throws Exception what the action threw, after counting the request as failed
   */
  <T extends @Nullable Object> T run(Callable<T> action) throws Exception;

  /**
   * Leaves it to the returned object to record this request, if {@link #run} succeeds. A request
   * that is still unrecorded at the end of its iteration gets the time of its run.
   *
   * @throws IllegalStateException if the request has begun or been recorded
   */
  DeferredRequest defer();

  /**
   * Records this request between two instants of {@link System#nanoTime()}.
   *
   * @param failure why it failed, or null if it succeeded. It fails the iteration only if it is
   *     also thrown
   * @throws IllegalArgumentException if the end is before the beginning
   * @throws IllegalStateException if the request has been run or recorded before
   */
  void record(long beginNanos, long endNanos, @Nullable Throwable failure);

  /**
   * Reports the response, whether or not the client accepts it. Results count the statuses and add
   * the sizes. The last call counts.
   *
   * @param status such as {@code 200} or {@code NOT_FOUND}; empty if there was no response
   * @param sentBytes of the request's body
   * @param receivedBytes of the response's body
   */
  void responded(String status, long sentBytes, long receivedBytes);

  /**
   * Reports that the request was redirected. If it succeeds, results count it under the path, with
   * secrets masked and ids replaced by a placeholder. The last call counts.
   *
   * @param path where it ended, without the query or any token that the client has sent
   * @param expected whether the test expected it. If not, Orca warns if only some requests of this
   *     name end there
   */
  void redirected(String path, boolean expected);

  /**
   * Reports that a running request has ended at a login page, as one does that opens it. Unless a
   * client reports {@link ClientIteration#loggingIn} first, the iteration fails when its body
   * returns, or when {@link Iteration#isActive} ends a lap.
   *
   * @param otherwise thrown at once if 100 requests already await a login
   * @param holdsBack whether the request is recorded only then, so that it can fail too
   */
  void awaitLogin(RuntimeException otherwise, boolean holdsBack);

  /**
   * Dates back the end of a running request to when the last byte of its response was read,
   * provided that it succeeds. The times of outer steps and of the scenario do not change.
   *
   * @param ago how long ago the response arrived; a negative value counts as zero
   */
  void arrived(Duration ago);

  /**
   * Records a {@linkplain Iteration#recordPhase phase} that has just ended.
   *
   * @param phase the {@linkplain Phase#label label} of a common phase, or any other name
   * @throws IllegalArgumentException if the duration is negative
   */
  void phase(String phase, Duration took);

  /** Records a phase that ended earlier or failed. The arguments are as for {@link #record}. */
  void phase(String phase, long beginNanos, long endNanos, @Nullable Throwable failure);

  /**
   * Runs work that is no part of this request, such as a login, and leaves its time out of {@link
   * #run}. Its steps and its time count in the groups around the request. Outside of {@code run},
   * this only runs the work.
   *
   * @return what the work returned
   * @throws IllegalStateException if the request is running, but is not the calling thread's
   *     innermost step
   * @throws Exception what the work threw
   */
  <T extends @Nullable Object> T untimed(Callable<T> work) throws Exception;

  /**
   * Returns the time that Orca adds to this request's response time because its iteration started
   * late. Under an arrival rate, an iteration may be due at 0 ms but start at 30 ms. Its first
   * request then has a delay of 30 ms, and its other requests have none. A client should add the
   * delay to other times that a user waits for, such as the time to a stream's first event.
   *
   * <p>The value is set when the request is created, and set again when {@link #run} begins, since
   * another request may have become the first in between.
   */
  Duration delay();

  /**
   * Describes the outcome of the request in a few words, which {@code orca check --once} shows on
   * its line.
   *
   * @param text called when the request ends, but never during a load test. It must not throw
   */
  void note(Supplier<String> text);

  /**
   * Describes the request for the file that {@code --request-log} writes.
   *
   * @param details called only if there is such a file, when the request ends; by another thread if
   *     it is stuck. It must not block or throw
   */
  void describe(Supplier<RequestDetails> details);
}
