package io.orcastrike.probes.internal.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.core.internal.probe.RunProbes;
import io.orcastrike.fixtures.Await;
import io.orcastrike.spi.Clock;
import io.orcastrike.spi.Probe;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class ReplicasTest {
  private static final String A = "127.0.0.1";
  private static final String B = "127.0.0.2";
  private static final String C = "127.0.0.3";
  private static final String CHANGED =
      ": replicas came or went during the run, so costs per iteration are unknown";

  private final List<String> watched = new CopyOnWriteArrayList<>();
  private final Set<String> refusing = ConcurrentHashMap.newKeySet();
  private final Semaphore lookups = new Semaphore(0);
  private final RunProbes run =
      new RunProbes(List.of(new Shop()), Clock.system(), Set.of(), 0, text -> text);
  private volatile List<String> cached = List.of();
  private volatile List<String> uncached = List.of();
  private volatile boolean warnsAtEnd;

  @AfterEach
  void close() {
    run.close();
  }

  @Test
  void watchesEachAddressUntilTheEnd() throws Exception {
    start(A, B);
    assertThat(watched).containsExactlyInAnyOrder(A, B);

    assertThat(warnings()).isEmpty();
    assertThat(watched).isEmpty();
  }

  @Test
  void watchesDualStackHostOnce() throws Exception {
    start(A, "::1");
    assertThat(watched).containsExactly(A);
    assertThat(warnings()).isEmpty();
  }

  @Test
  void watchesAFirstAddressThatComesLate() throws Exception {
    start();
    resolveTo(A);
    awaitWatched(A);
    assertThat(warnings())
        .containsExactly(
            "shop:80: the host had no address at the start; check that the leader can resolve it",
            "shop:80 at 127.0.0.1" + CHANGED);
  }

  @Test
  void notesWhichReplicasWereAbsent() throws Exception {
    start(A, B);
    run.begin(Clock.system().wallNanos());
    resolveTo(A, C);
    run.stop(() -> false);

    assertThat(run.takeTotals().instances())
        .extracting(each -> each.absentSeconds() > 0)
        .containsExactly(false, true, true);
  }

  @Test
  void keepsWatchingTheFirstReplicaWhenASecondComes() throws Exception {
    start(A);
    resolveTo(A, B);
    awaitWatched(A, B);
    assertThat(warnings()).containsExactly("shop:80 at 127.0.0.2" + CHANGED);
  }

  @Test
  void keepsTheWarningsOfAReplicaThatHasLeft() throws Exception {
    warnsAtEnd = true;
    start(A, B);
    resolveTo(A, C);
    awaitWatched(A, C);
    assertThat(warnings())
        .containsExactly(
            "shop:80 at 127.0.0.1, 127.0.0.2, 127.0.0.3: scrapes failed",
            "shop:80 at 127.0.0.2, 127.0.0.3" + CHANGED);
  }

  @Test
  void watchesAReplicaAgainWhenItReturns() throws Exception {
    start(A, B);
    resolveTo(A);
    awaitWatched(A);
    resolveTo(A, B);
    awaitWatched(A, B);
    assertThat(warnings()).containsExactly("shop:80 at 127.0.0.2" + CHANGED);
  }

  @Test
  void keepsWatchingWhileLookupsFail() throws Exception {
    start(A, B);
    resolveTo();
    assertThat(watched).containsExactlyInAnyOrder(A, B);
    assertThat(warnings()).isEmpty();
  }

  @Test
  void triesAgainUntilAReplicaListens() throws Exception {
    refusing.add(B);
    start(A, B);
    assertThat(run.warnings()).containsExactly("shop:80 at 127.0.0.2: connection refused");

    refusing.clear();
    awaitWatched(A, B);
    assertThat(warnings())
        .containsExactly(
            "shop:80 at 127.0.0.2" + CHANGED, "shop:80 at 127.0.0.2: connection refused");
  }

  @Test
  void reportsAReplicaThatTheCacheHid() throws Exception {
    warnsAtEnd = true;
    start(A);
    uncached = List.of(A, B);
    assertThat(warnings())
        .containsExactly("shop:80 at 127.0.0.1: scrapes failed", "shop:80 at 127.0.0.2" + CHANGED);
  }

  @Test
  void reportsTooManyReplicas() throws Exception {
    start(IntStream.rangeClosed(1, 17).mapToObj(n -> "127.0.0." + n).toArray(String[]::new));
    assertThat(watched).hasSize(16);
    assertThat(warnings()).singleElement().asString().contains("only the first 16 replicas");
    assertThat(run.takeTotals().instances().getLast().name())
        .isEqualTo("shop:80 at further addresses");
  }

  private void start(String... addresses) throws InterruptedException {
    cached = List.of(addresses);
    run.start(() -> false);
  }

  /** Returns when an answer has been acted on, which is so when the next one is asked for. */
  private void resolveTo(String... addresses) throws InterruptedException {
    cached = List.of(addresses);
    lookups.drainPermits();
    lookups.acquire(2);
  }

  private void awaitWatched(String... names) {
    Await.until(() -> watched.stream().sorted().toList().equals(List.of(names)));
  }

  private List<String> warnings() throws InterruptedException {
    run.stop(() -> false);
    return run.warnings();
  }

  private final class Shop implements Probe {
    @Override
    public String name() {
      return "shop:80";
    }

    @Override
    public AutoCloseable start(Recorder recorder) throws Exception {
      return new Replicas("shop", this::lookUp, Duration.ofMillis(5), recorder, this::watch)
          .start();
    }

    private List<InetAddress> lookUp(String host) throws IOException {
      lookups.release();
      List<InetAddress> found = new ArrayList<>();
      for (String address : host.equals("shop") ? cached : uncached) {
        found.add(InetAddress.getAllByName(address)[0]);
      }
      if (found.isEmpty()) {
        throw new UnknownHostException(host);
      }
      return found;
    }

    private AutoCloseable watch(InetAddress address, Recorder recorder) throws IOException {
      String name = Replicas.literal(address);
      if (refusing.contains(name)) {
        throw new IOException("connection refused");
      }
      watched.add(name);
      return () -> {
        if (warnsAtEnd) {
          recorder.warn("scrapes failed");
        }
        watched.remove(name);
      };
    }
  }
}
