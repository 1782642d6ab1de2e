package io.orcastrike.http.internal.socket;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the remote and local addresses of a client's connections. Each is used in turn, and a
 * remote address that has just failed comes last.
 *
 * <p>Safe for use by many threads.
 */
public final class AddressChooser {
  private static final long AVOID_NANOS = Duration.ofSeconds(10).toNanos();
  private static final int MAX_REMEMBERED = 10_000;

  /** A name server may rotate its answers, which could cancel out the turns. */
  private static final Comparator<InetAddress> FIXED_ORDER =
      Comparator.comparing(InetAddress::getAddress, Arrays::compareUnsigned);

  private final AddressSettings settings;
  private final LongSupplier nanoTime;
  private final Map<InetSocketAddress, AtomicLong> turns = new ConcurrentHashMap<>();
  private final Map<InetSocketAddress, Endpoint> endpoints = new ConcurrentHashMap<>();

  public AddressChooser(AddressSettings settings, LongSupplier nanoTime) {
    this.settings = settings;
    this.nanoTime = nanoTime;
  }

  /**
   * Returns a host's endpoints in the order in which the next connection should try them.
   *
   * @throws IOException if the host has no address that can be used
   */
  public List<Endpoint> endpoints(String host, int port, List<InetAddress> addresses)
      throws IOException {
    List<Endpoint> order = new ArrayList<>();
    List<Endpoint> avoided = new ArrayList<>();
    List<Endpoint> dead = new ArrayList<>();
    for (InetAddress address : usableAddresses(host, addresses)) {
      InetSocketAddress remote = new InetSocketAddress(address, port);
      Endpoint endpoint = remembered(endpoints, remote, () -> new Endpoint(remote));
      (endpoint.isDead() ? dead : endpoint.isAvoided() ? avoided : order).add(endpoint);
    }
    long turn = nextTurn(host, port);
    rotate(order, turn);
    rotate(avoided, turn);
    order.addAll(avoided);
    order.addAll(dead);
    return order;
  }

  /** Starts at random, so that drones with few connections do not all use the same address. */
  private long nextTurn(String host, int port) {
    return remembered(
            turns,
            InetSocketAddress.createUnresolved(host, port),
            () -> new AtomicLong(ThreadLocalRandom.current().nextInt()))
        .getAndIncrement();
  }

  private List<InetAddress> usableAddresses(String host, List<InetAddress> addresses)
      throws IOException {
    List<InetAddress> usable =
        addresses.stream()
            .filter(each -> settings.local().isEmpty() || !settings.localFor(each).isEmpty())
            .distinct()
            .sorted(FIXED_ORDER)
            .toList();
    if (usable.isEmpty()) {
      throw new ConnectException(
          "%s has no address of the same family (IPv4 or IPv6) as localAddresses(...)"
              .formatted(host));
    }
    return usable;
  }

  private static void rotate(List<Endpoint> list, long turn) {
    if (list.size() > 1) {
      Collections.rotate(list, -Math.floorMod(turn, list.size()));
    }
  }

  private static <T> T remembered(
      Map<InetSocketAddress, T> map, InetSocketAddress key, Supplier<T> factory) {
    if (map.size() > MAX_REMEMBERED) {
      map.clear();
    }
    return map.computeIfAbsent(key, _ -> factory.get());
  }

  /** One address and port of a host. */
  public final class Endpoint {
    private final InetSocketAddress remote;
    private final List<InetAddress> local;

    /**
     * Counts per endpoint, so that each sees all local addresses, and starts at a different one.
     */
    private final AtomicLong localTurn = new AtomicLong(endpoints.size());

    private volatile @Nullable Long failedAt;
    private volatile boolean answered;
    private volatile boolean replaced;

    private Endpoint(InetSocketAddress remote) {
      this.remote = remote;
      this.local = settings.localFor(remote.getAddress());
    }

    public InetSocketAddress remote() {
      return remote;
    }

    /** Returns the local address for the next connection; null if the system chooses. */
    public @Nullable InetSocketAddress nextLocal() {
      return local.isEmpty()
          ? null
          : new InetSocketAddress(
              local.get(Math.floorMod(localTurn.getAndIncrement(), local.size())), 0);
    }

    /** Records the start of an attempt. If the last one failed, others keep avoiding it. */
    public void connecting() {
      if (failedAt != null) {
        failed();
      }
    }

    public void connected() {
      answered = true;
      failedAt = null;
    }

    public void failed() {
      failedAt = nanoTime.getAsLong();
    }

    /** Tells whether no attempt has ended yet. */
    public boolean isUntried() {
      return !answered && failedAt == null;
    }

    /** Tells whether this has the other IP version, and its last attempt did not fail. */
    public boolean isFallbackFor(Endpoint other) {
      return failedAt == null
          && remote.getAddress().getClass() != other.remote.getAddress().getClass();
    }

    /** Records that a fallback answered instead. If this has never answered, it stays last. */
    public void replaced() {
      replaced = true;
    }

    private boolean isDead() {
      return replaced && !answered;
    }

    private boolean isAvoided() {
      Long since = failedAt;
      return since != null && nanoTime.getAsLong() - since < AVOID_NANOS;
    }
  }
}
