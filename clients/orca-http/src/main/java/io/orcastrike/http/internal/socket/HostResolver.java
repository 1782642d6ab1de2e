package io.orcastrike.http.internal.socket;

import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.orcastrike.api.internal.WaitTimes;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Looks up host names, and keeps their last good addresses up to date in the background. Lookups
 * run on platform threads, since they cannot be interrupted and would pin a carrier thread.
 *
 * <p>Safe for use by many threads.
 */
public final class HostResolver implements AutoCloseable {
  private static final int MAX_HOSTS = 1_000;

  /** The JDK's cache answers most lookups, and so decides how often a name server is asked. */
  private static final Duration REFRESH = Duration.ofSeconds(1);

  private final Source source;
  private final Consumer<String> warnings;
  private final LongSupplier nanos;
  private final Map<String, List<InetAddress>> known = new ConcurrentHashMap<>();
  private final Map<String, Future<Found>> running = new ConcurrentHashMap<>();
  private final AtomicBoolean refreshing = new AtomicBoolean();
  private final ExecutorService threads =
      new ThreadPoolExecutor(
          0,
          MAX_HOSTS,
          1,
          SECONDS,
          new SynchronousQueue<>(),
          Thread.ofPlatform().daemon().name("orca-http DNS").factory());

  /** A blocking lookup, such as {@link InetAddress#getAllByName}. */
  public interface Source {
    InetAddress[] lookUp(String host) throws UnknownHostException;
  }

  /** A host's addresses, and how long the lookup itself took, without any wait for a thread. */
  public record Found(List<InetAddress> addresses, long nanos) {}

  public HostResolver(Source source, Consumer<String> warnings) {
    this(source, warnings, System::nanoTime);
  }

  HostResolver(Source source, Consumer<String> warnings, LongSupplier nanos) {
    this.nanos = nanos;
    this.source = source;
    this.warnings = warnings;
  }

  /** Returns a host's addresses without waiting; empty if it must be looked up first. */
  public List<InetAddress> known(String host) {
    List<InetAddress> last = known.get(host);
    return last != null ? last : AddressSettings.literal(host).stream().toList();
  }

  /** Waits for a lookup until a {@link System#nanoTime}. Concurrent callers share the lookup. */
  public Found lookUp(String host, long due) throws IOException, TimeoutException {
    try {
      if (!refreshing.getAndSet(true)) {
        threads.execute(this::refresh);
      }
      return running
          .computeIfAbsent(host, name -> threads.submit(() -> first(name)))
          .get(due - System.nanoTime(), NANOSECONDS);
    } catch (ExecutionException e) {
      throw (UnknownHostException) new UnknownHostException(host).initCause(e.getCause());
    } catch (CancellationException | RejectedExecutionException e) {
      String why = threads.isShutdown() ? "client closed" : "too many unanswered lookups";
      throw new IOException("DNS lookup of " + host + " was aborted: " + why, e);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("DNS lookup of " + host + " was interrupted");
    }
  }

  private Found first(String host) throws UnknownHostException {
    long begin = nanos.getAsLong();
    try {
      List<InetAddress> found = List.of(source.lookUp(host));
      if (known.size() < MAX_HOSTS) {
        known.put(host, found);
      }
      return new Found(found, nanos.getAsLong() - begin);
    } finally {
      if (nanos.getAsLong() - begin > WaitTimes.SLOW_LOOKUP.toNanos()) {
        warnings.accept(
            "the DNS lookup of %s took more than 1 s, which counts in the times of the requests that waited for it; check the name server"
                .formatted(host));
      }
      running.compute(host, (_, _) -> null); // unlike remove, waits until it has been added
    }
  }

  private void refresh() {
    try {
      while (!threads.isShutdown()) {
        Thread.sleep(REFRESH);
        known.keySet().stream().takeWhile(_ -> !threads.isShutdown()).forEach(this::update);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt(); // closed
    }
  }

  private void update(String host) {
    try {
      known.put(host, List.of(source.lookUp(host)));
    } catch (UnknownHostException _) {
      warnings.accept(
          "a DNS lookup of %s failed, so Orca kept its last addresses; check the name server"
              .formatted(host));
    }
  }

  /** Ends all waits. A thread that is in a lookup ends when the system returns from it. */
  @Override
  public void close() {
    threads.shutdownNow();
    running.values().forEach(task -> task.cancel(false));
  }
}
