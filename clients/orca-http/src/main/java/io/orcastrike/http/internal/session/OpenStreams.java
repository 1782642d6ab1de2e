package io.orcastrike.http.internal.sse;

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

  /** Starts a reader, and counts it until it ends. */
  public void start(EventReader reader) {
    open.incrementAndGet();
    reader.start(open::decrementAndGet);
  }

  /** Returns how many streams are being read. */
  public int count() {
    return open.get();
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
}
