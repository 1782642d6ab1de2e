package io.orcastrike.http.internal.sse;

import io.orcastrike.api.Iteration;
import io.orcastrike.http.internal.wire.HttpTimeoutException;
import java.io.IOException;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The open event streams of a client. Closes those that a test leaves open.
 *
 * <p>Safe for use by many threads.
 */
public final class OpenStreams {
  private final AtomicInteger open = new AtomicInteger();

  /** Starts a reader, which ends with the iteration's user at the latest. */
  public void start(EventReader reader, Iteration iteration) {
    Map<EventReader, Long> readers = iteration.userState(this, OfUser::new).iterations;
    readers.put(reader, iteration.number());
    open.incrementAndGet();
    reader.start(
        () -> {
          readers.remove(reader);
          open.decrementAndGet();
        });
  }

  /** Returns how many streams are being read. */
  public int count() {
    return open.get();
  }

  /** Closes the streams of the user's earlier iterations. */
  public void closeEarlier(Iteration iteration) {
    if (count() > 0) {
      iteration.userState(this, OfUser::new).closeAllBut(iteration.number());
    }
  }

  /** Returns a call's failure, with advice if it waited for a connection while streams are open. */
  public IOException explained(IOException failure) {
    int streams = count();
    if (streams == 0 || !(failure instanceof HttpTimeoutException late && late.isPoolWait())) {
      return failure;
    }
    return new IOException(
        String.format(
            Locale.ROOT,
            "%s; each open event stream (now %,d) holds a connection, so raise the connection"
                + " limit",
            failure.getMessage(),
            streams),
        failure);
  }

  private static final class OfUser implements AutoCloseable {
    final Map<EventReader, Long> iterations = new ConcurrentHashMap<>();

    void closeAllBut(long current) {
      iterations.forEach(
          (reader, iteration) -> {
            if (iteration != current) {
              reader.stop();
            }
          });
    }

    @Override
    public void close() {
      iterations.keySet().forEach(EventReader::stop);
    }
  }
}
