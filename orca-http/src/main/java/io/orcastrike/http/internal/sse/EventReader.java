package io.orcastrike.http.internal.sse;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.orcastrike.http.internal.encoding.ContentDecoder;
import io.orcastrike.http.internal.wire.WireResponse;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Reads one response on a virtual thread of its own, so that events are timed when they arrive,
 * whatever the user is doing.
 *
 * <p>Safe for use by many threads.
 */
public final class EventReader {
  private static final int PIECE = 2_048;
  private static final long MIN_BUFFER = 10_000_000;
  private static final int OVERHEAD = 100;
  private static final Duration MAX_STOP = Duration.ofSeconds(5);

  private final WireResponse reply;
  private final EventParser parser;
  private final long maxBuffered;
  private final BlockingQueue<Arrival> arrivals = new LinkedBlockingQueue<>(); // see maxBuffered
  private final AtomicLong buffered = new AtomicLong();
  private final Thread thread = Thread.ofVirtual().name("orca-http-events").unstarted(this::run);
  private volatile Runnable onEnd = () -> {};
  private volatile boolean stopped;

  /** What has arrived. */
  public sealed interface Arrival {
    /** Returns when, by {@link System#nanoTime()}. */
    long nanos();
  }

  /** An event. */
  public record Message(long nanos, String type, String data, String id) implements Arrival {
    long size() {
      return (long) OVERHEAD + type.length() + data.length() + id.length();
    }
  }

  /** The end of the response, with the parser in its final state. */
  public record End(long nanos, EventParser parser, @Nullable IOException failure)
      implements Arrival {}

  /** Takes over a response, which is closed when reading ends. */
  public EventReader(WireResponse reply, long maxBytes, String lastId) {
    this.reply = reply;
    this.parser = new EventParser(maxBytes, lastId);
    this.maxBuffered = Math.max(maxBytes, MIN_BUFFER);
  }

  void start(Runnable whenEnded) {
    onEnd = whenEnded;
    thread.start();
  }

  /** Returns the next arrival, or null if there is none within this many nanoseconds. */
  public @Nullable Arrival poll(long nanos) throws InterruptedException {
    Arrival next = arrivals.poll(nanos, NANOSECONDS);
    if (next instanceof Message message) {
      buffered.addAndGet(-message.size());
    }
    return next;
  }

  /** Stops reading, frees the connection, and returns what has arrived and was not taken. */
  public Iterable<Arrival> stop() {
    stopped = true;
    if (thread.getState() == Thread.State.NEW) {
      reply.close();
      return arrivals;
    }
    thread.interrupt();
    try {
      thread.join(MAX_STOP);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // the reader still ends by itself
    }
    return arrivals;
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
      reply.close();
      onEnd.run();
    }
    if (!stopped) {
      arrivals.add(new End(System.nanoTime(), parser, failure));
    }
  }

  private void read() throws IOException {
    String encodings = String.join(",", reply.head().all("Content-Encoding"));
    try (InputStream body = ContentDecoder.of(reply.body(), encodings)) {
      byte[] piece = new byte[PIECE];
      for (int count = body.read(piece); count >= 0 && !stopped; count = body.read(piece)) {
        long now = System.nanoTime();
        parser.parse(piece, count, (type, data, id) -> add(new Message(now, type, data, id)));
      }
    }
  }

  private void add(Message message) throws IOException {
    if (buffered.getAndAdd(message.size()) > maxBuffered) {
      throw new IOException(
          String.format(
              Locale.ROOT,
              "unread events exceed %,d bytes; read them sooner, or raise maxBody(...)",
              maxBuffered));
    }
    arrivals.add(message);
  }
}
