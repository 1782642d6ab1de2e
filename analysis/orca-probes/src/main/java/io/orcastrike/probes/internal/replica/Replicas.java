package io.orcastrike.probes.internal.replica;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.orcastrike.spi.Probe.Recorder;
import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;

/**
 * Watches each address of a host name during one run, from when it appears until it disappears. As
 * long as the name has had only one address, it is watched by that name.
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

  /** Starts to watch one replica, or the host by its name if no address is given. */
  public interface Watcher {
    AutoCloseable start(Optional<InetAddress> address, Recorder recorder)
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
  private final Set<InetAddress> seen = new HashSet<>();
  private final Map<InetAddress, Recorder> recorders = new HashMap<>();
  private final List<Watch> watches = new ArrayList<>();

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
   *
   * @throws IOException if the host has at most one address, and cannot be watched
   */
  public static Replicas watch(String host, Recorder recorder, Watcher watcher)
      throws IOException, InterruptedException {
    return new Replicas(host, Replicas::lookUp, Duration.ofSeconds(1), recorder, watcher).start();
  }

  /** Returns an address as it is written before a port. */
  public static String literal(InetAddress address) {
    String text = address.getHostAddress();
    return address instanceof Inet6Address ? "[" + text + "]" : text;
  }

  /** This machine's own name may have an address for each of its networks. */
  private static List<InetAddress> lookUp(String host) throws IOException {
    List<InetAddress> all = List.of(InetAddress.getAllByName(host));
    for (InetAddress address : all) {
      if (all.size() == 1 || NetworkInterface.getByInetAddress(address) == null) {
        return all;
      }
    }
    return List.of(all.getFirst());
  }

  Replicas start() throws IOException, InterruptedException {
    List<InetAddress> found = resolve(host);
    if (found.size() <= 1) {
      AutoCloseable session = watcher.start(Optional.empty(), recorder);
      synchronized (this) {
        begin(new Watch(Optional.empty(), recorder, () -> session));
      }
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
    } catch (IOException e) {
      return List.of(); // if the host is really unknown, its watcher says so
    }
  }

  private void follow() {
    try {
      while (!closing.await(interval.toNanos(), NANOSECONDS)) {
        update(resolve(host), true);
      }
      // The JVM's cache may hide a replica that joined lately. Unlike DNS, it is case-sensitive.
      noteUnseen(resolve(host.toUpperCase(Locale.ROOT)));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private synchronized void noteUnseen(List<InetAddress> found) {
    List<InetAddress> unseen = found.stream().filter(one -> !seen.contains(one)).toList();
    if (unseen.isEmpty() || seen.size() + unseen.size() == 1) {
      return;
    }
    if (seen.size() < MAX) {
      recorder.replica(literal(unseen.getFirst())).missed(CHANGED);
    } else {
      recorder.missed(TOO_MANY);
    }
  }

  /** Starts and stops watches to match a lookup, unless that has failed, and returns them. */
  private synchronized List<Watch> update(List<InetAddress> found, boolean isLate) {
    found.stream().takeWhile(any -> seen.size() < MAX).forEach(seen::add);
    if (seen.size() > 1 && !found.isEmpty() && closing.getCount() > 0) {
      watches.removeIf(watch -> !watch.thread.isAlive());
      for (Watch watch : watches) {
        if (watch.address.filter(found::contains).isEmpty()) {
          watch.leave();
        }
      }
      for (InetAddress address : found) {
        if (!seen.contains(address)) {
          recorder.missed(TOO_MANY);
        } else if (watches.stream()
            .noneMatch(watch -> watch.address.equals(Optional.of(address)))) {
          add(address, isLate);
        }
      }
    }
    return List.copyOf(watches);
  }

  private void add(InetAddress address, boolean isLate) {
    Recorder own = recorders.computeIfAbsent(address, any -> recorder.replica(literal(address)));
    if (isLate) {
      own.missed(CHANGED);
    }
    begin(new Watch(Optional.of(address), own, () -> watcher.start(Optional.of(address), own)));
  }

  private void begin(Watch watch) {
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
    } catch (InterruptedException e) {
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
    final Optional<InetAddress> address;
    final Recorder own;
    final Callable<AutoCloseable> session;
    final CountDownLatch tried = new CountDownLatch(1);
    final CountDownLatch over = new CountDownLatch(1);
    final Thread thread = daemon().unstarted(this::run);
    volatile boolean hasLeft;

    Watch(Optional<InetAddress> address, Recorder own, Callable<AutoCloseable> session) {
      this.address = address;
      this.own = own;
      this.session = session;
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
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
      if (hasLeft) {
        own.missed(CHANGED);
      }
    }

    @SuppressWarnings("try") // the session is only closed
    private boolean attempt(boolean isLate) throws InterruptedException {
      try (AutoCloseable started = session.call()) {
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
