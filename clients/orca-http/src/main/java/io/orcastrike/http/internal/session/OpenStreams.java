package io.orcastrike.http.internal.session;

import io.orcastrike.http.internal.wire.HttpTimeoutException;
import java.io.IOException;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The open event streams of a client.
 *
 * <p>Safe for use by many threads.
 */
public final class OpenStreams {
  private final AtomicInteger open = new AtomicInteger();

  /** Counts a stream as open, until the result is run. */
  public Runnable opened() {
    open.incrementAndGet();
    return open::decrementAndGet;
  }

  /** Returns how many streams are being read. */
  public int count() {
    return open.get();
  }

  /** Returns a call's failure, with advice if it waited for a connection while streams are open. */
  IOException explained(IOException failure) {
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
}
