package io.orcastrike.api.client;

import io.orcastrike.api.Experimental;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A request that has run, but may turn out to last longer, such as until the end of the stream that
 * it has opened. {@link ClientRequest#defer} returns it. It keeps its name, its status and its
 * place among the steps. Groups that have already ended do not change.
 *
 * <p>The methods do nothing until the request has run, or once it has been recorded.
 *
 * <p>Used by one thread at a time, which need not be the one that ran the request. Only Orca
 * implements this interface.
 */
@Experimental
public interface DeferredRequest {
  /**
   * Reports that the calling thread waits for the request again, so that the request can count as
   * stuck. When the wait ends, that thread must record it or call {@link #partArrived}.
   *
   * @param timeout as for {@link ClientRequest#timeout}
   */
  void resume(Duration timeout);

  /**
   * Reports that a part of the response arrived at an instant of {@link System#nanoTime()}, and
   * ends the calling thread's wait. The request is then {@link #incomplete}.
   *
   * <p>If the user paused and then began another request before the first part, the server may have
   * been waiting for the user. The request is then recorded with the time of its run.
   */
  void partArrived(long nanos);

  /** Adds to the size of the response's body that {@link ClientRequest#responded} has reported. */
  void addReceivedBytes(long bytes);

  /**
   * Reports that the run alone is no success. If the request is still unrecorded at the end of its
   * iteration, it is not counted, like any step that is cut off.
   */
  void incomplete();

  /**
   * Reports that the calling thread sends another part of the request. If that is the iteration's
   * own thread, its pauses so far are left out of the request's time.
   */
  void sending();

  /** Records the request as a success, with the time of its run. */
  void record();

  /**
   * Records the request as lasting until an instant of {@link System#nanoTime()}, and at least as
   * long as its run.
   *
   * @param failure why it failed, or null if it succeeded
   */
  void record(long endNanos, @Nullable Throwable failure);
}
