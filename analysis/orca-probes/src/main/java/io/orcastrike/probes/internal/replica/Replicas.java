package io.orcastrike.probes.internal.replica;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.orcastrike.spi.Probe.Recorder;
import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;

/**
 * Watches each address of a host name during one run, from when it appears until it disappears.
 *
 * <p>Safe for use by many threads.
 */
public final class Replicas implements AutoCloseable {
  /** In a whole run, since the result keeps the series of those that have left. */
  static final int MAX = 16;

  private static final Duration MAX_LAST_LOOKUP = Duration.ofSeconds(3);
  private static final String CHANGED =
      "replicas came or went during the run, so costs per iteration are unknown";
  private static final String TOO_MANY =
      "only the first " + MAX + " replicas are watched, so costs per iteration are unknown";

  /** Starts to watch one replica. */
  public interface Watcher {
    AutoCloseable start(InetAddress address, Recorder recorder)
        throws IOException, InterruptedException;
  }

  /** Looks up a host's addresses. */
  interface Resolver {
    List<InetAddress> addresses(String host) throws IOException;
  }

  private final String host;
  private final Resolver resolver;
  private final Duration interval;
  private final Recorder recorder;
  private final Watcher watcher;
  private final CountDownLatch closing = new CountDownLatch(1);
  private final Thread follower = daemon().unstarted(this::follow);

  // Guarded by this.
  private final Map<InetAddress, Recorder> recorders = new HashMap<>();
  private final List<Watch> watches = new ArrayList<>();

  /** Stands for all replicas beyond {@link #MAX}. */
  private @Nullable Recorder unwatched;

  /**
   * Prepares to watch.
   *
   * @param interval between lookups, and the first pause after a failed start
   */
  Replicas(String host, Resolver resolver, Duration interval, Recorder recorder, Watcher watcher) {
    this.host = host;
    this.resolver = resolver;
    this.interval = interval;
    this.recorder = recorder;
    this.watcher = watcher;
  }

  /**
   * Returns when each present replica has been tried. Later ones are noticed when the JVM's DNS
   * cache expires, whose settings belong to the application.
   */
  static Replicas watch(String host, Recorder recorder, Watcher watcher)
      throws InterruptedException {
    Resolver dns = name -> List.of(InetAddress.getAllByName(name));
    return new Replicas(host, dns, Duration.ofSeconds(1), recorder, watcher).start();
  }

  /** Returns an address as it is written before a port. */
  public static String literal(InetAddress address) {
    String text = address.getHostAddress();
    return address instanceof Inet6Address ? "[" + text + "]" : text;
  }

  Replicas start() throws InterruptedException {
    List<InetAddress> found = resolve(host);
    if (found.isEmpty()) {
      recorder.warn("the host had no address at the start; check that the leader can resolve it");
    }
    try {
      for (Watch watch : update(found, false)) {
        watch.tried.await();
      }
    } catch (InterruptedException e) {
      stop();
      throw e;
    }
    follower.start();
    return this;
  }

  /** Returns the addresses of one family, since a dual-stack replica has one of each. */
  private List<InetAddress> resolve(String name) {
    try {
      List<InetAddress> all = resolver.addresses(name);
      return all.stream().filter(one -> one.getClass() == all.getFirst().getClass()).toList();
    } catch (IOException _) {
      return List.of();
    }
  }

  private void follow() {
    try {
      while (!closing.await(interval.toNanos(), NANOSECONDS)) {
        update(resolve(host), true);
      }
      // The JVM's cache may hide a replica that joined lately. Unlike DNS, it is case-sensitive.
      noteUnseen(resolve(host.toUpperCase(Locale.ROOT)));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private synchronized void noteUnseen(List<InetAddress> found) {
    found.stream()
        .filter(address -> unwatched == null && !recorders.containsKey(address))
        .findFirst()
        .ifPresent(address -> recorder.replica(literal(address)).missed(CHANGED));
  }

  /** Starts and stops watches to match a lookup, unless that has failed, and returns them. */
  private synchronized List<Watch> update(List<InetAddress> found, boolean isLate) {
    if (!found.isEmpty() && closing.getCount() > 0) {
      watches.removeIf(watch -> !watch.thread.isAlive());
      watches.stream().filter(watch -> !found.contains(watch.address)).forEach(Watch::leave);
      for (InetAddress address : found) {
        if (watches.stream().noneMatch(watch -> watch.address.equals(address))) {
          add(address, isLate);
        }
      }
      recorders.forEach((address, own) -> own.present(found.contains(address)));
      if (unwatched != null) {
        unwatched.present(!recorders.keySet().containsAll(found));
      }
    }
    return List.copyOf(watches);
  }

  private void add(InetAddress address, boolean isLate) {
    if (recorders.size() == MAX && !recorders.containsKey(address)) {
      if (unwatched == null) {
        unwatched = recorder.replica("further addresses");
        unwatched.missed(TOO_MANY);
      }
      return;
    }
    Recorder own = recorders.computeIfAbsent(address, _ -> recorder.replica(literal(address)));
    if (isLate) {
      own.missed(CHANGED);
    }
    Watch watch = new Watch(address, own);
    watches.add(watch);
    watch.thread.start();
  }

  /** Stops all watches at once, and waits until they have recorded what they still had. */
  @Override
  public void close() {
    try {
      List<Watch> stopping = stop();
      follower.join(MAX_LAST_LOOKUP);
      for (Watch watch : stopping) {
        watch.thread.join();
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private synchronized List<Watch> stop() {
    closing.countDown();
    for (Watch watch : watches) {
      watch.over.countDown();
    }
    return List.copyOf(watches);
  }

  /** Platform threads, because a lookup would pin a carrier that the load runs on. */
  private static Thread.Builder daemon() {
    return Thread.ofPlatform().daemon().name("orca-replica");
  }

  /** One replica, on a thread of its own, so that a frozen one holds up no other. */
  private final class Watch {
    final InetAddress address;
    final Recorder own;
    final CountDownLatch tried = new CountDownLatch(1);
    final CountDownLatch over = new CountDownLatch(1);
    final Thread thread = daemon().unstarted(this::run);
    volatile boolean hasLeft;

    Watch(InetAddress address, Recorder own) {
      this.address = address;
      this.own = own;
    }

    void leave() {
      hasLeft = true;
      over.countDown();
    }

    /** Tries again, ever more rarely, since a pod may have its address before it listens. */
    private void run() {
      try {
        long pause = interval.toNanos();
        for (boolean isLate = false; !attempt(isLate); isLate = true) {
          if (over.await(pause, NANOSECONDS)) {
            break;
          }
          pause *= 2;
        }
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
      }
      if (hasLeft) {
        own.missed(CHANGED);
      }
    }

    private boolean attempt(boolean isLate) throws InterruptedException {
      try (AutoCloseable _ = watcher.start(address, own)) {
        if (isLate) {
          own.missed(CHANGED);
        }
        tried.countDown();
        over.await();
        return true;
      } catch (InterruptedException e) {
        throw e;
      } catch (Exception | LinkageError e) {
        own.warn(Objects.requireNonNullElse(e.getMessage(), e.toString()));
        return false;
      } finally {
        tried.countDown();
      }
    }
  }
}
