package io.orcastrike.http.internal.sse;

import io.orcastrike.http.internal.encoding.ContentDecoder;
import io.orcastrike.http.internal.wire.WireResponse;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Reads one response on a virtual thread of its own, so that events are timed when they arrive,
 * whatever the user is doing.
 *
 * <p>Safe for use by many threads.
 */
public final class EventReader {
  private static final int PIECE = 2_048;
  private static final Duration MAX_STOP = Duration.ofSeconds(5);

  private final WireResponse reply;
  private final EventParser parser;
  private final Listener listener;
  private final Thread thread = Thread.ofVirtual().name("orca-http-events").unstarted(this::run);
  private volatile Runnable onEnd = () -> {};
  private volatile boolean stopped;
  private volatile long bytesRead;

  /** Is told what arrives, on the reading thread. Instants are by {@link System#nanoTime()}. */
  public interface Listener {
    /** Takes an event. Reading pauses while this waits. */
    void event(String type, String data, String id, long nanos) throws IOException;

    /** Takes the end of the response, unless reading was stopped. */
    void end(End end);
  }

  /** The end of the response, with the parser in its final state. */
  public record End(long nanos, EventParser parser, @Nullable IOException failure) {}

  /** Takes over a response, which is closed when reading ends. */
  public EventReader(WireResponse reply, long maxBytes, String lastId, Listener listener) {
    this.reply = reply;
    this.parser = new EventParser(maxBytes, lastId);
    this.listener = listener;
  }

  void start(Runnable whenEnded) {
    onEnd = whenEnded;
    thread.start();
  }

  /** Returns the size of the body so far, before decompression. */
  long bytesRead() {
    return bytesRead;
  }

  /** Stops reading, and frees the connection. */
  public void stop() {
    stopped = true;
    if (thread.getState() == Thread.State.NEW) {
      reply.close();
    } else {
      stop(thread);
    }
  }

  /** Interrupts a thread that is reading from the network, and waits a few seconds for its end. */
  public static void stop(Thread reading) {
    reading.interrupt();
    try {
      reading.join(MAX_STOP);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt(); // it still ends by itself
    }
  }

  private void run() {
    IOException failure = null;
    try {
      read();
    } catch (IOException e) {
      failure = e;
    } catch (RuntimeException e) {
      failure = new IOException(e);
    } finally {
      bytesRead = reply.bytesRead();
      reply.close();
      onEnd.run();
    }
    if (!stopped) {
      listener.end(new End(System.nanoTime(), parser, failure));
    }
  }

  private void read() throws IOException {
    String encodings = String.join(",", reply.head().all("Content-Encoding"));
    try (InputStream body = ContentDecoder.of(reply.body(), encodings)) {
      byte[] piece = new byte[PIECE];
      for (int count = body.read(piece); count >= 0 && !stopped; count = body.read(piece)) {
        long now = System.nanoTime();
        bytesRead = reply.bytesRead();
        parser.parse(piece, count, (type, data, id) -> listener.event(type, data, id, now));
      }
    }
  }
}
