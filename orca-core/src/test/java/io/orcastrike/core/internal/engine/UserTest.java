package io.orcastrike.core.internal.engine;

import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.LoadProfile.iterations;
import static io.orcastrike.api.LoadProfile.users;
import static io.orcastrike.api.Rate.perSecond;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.orcastrike.api.Iteration;
import io.orcastrike.api.Scenario;
import io.orcastrike.api.client.ClientIteration;
import io.orcastrike.core.internal.load.Bench;
import io.orcastrike.core.internal.load.Plans;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Timeout(30)
class UserTest {
  private static final Duration SECOND = Duration.ofSeconds(1);

  private final List<String> closed = new CopyOnWriteArrayList<>();
  private final Map<Long, List<Basket>> baskets = new ConcurrentHashMap<>();

  @Test
  void keepsATokenThatIsStillInUse() {
    User user = new User(0);
    for (int call = 0; call < 40; call++) {
      user.addToken("constant");
      user.addToken("call " + call);
      assertThat(user.tokens()).contains("constant").hasSizeLessThanOrEqualTo(16);
    }
  }

  private final class Basket implements AutoCloseable {
    private final String name;

    Basket(String name) {
      this.name = name;
    }

    @Override
    public void close() {
      closed.add(name);
    }
  }

  @Test
  void keepsStateAcrossIterationsUntilUserEnds() {
    Semaphore turns = new Semaphore(6);
    Bench bench =
        Bench.started(
            Plans.of(
                users(2).hold(SECOND),
                it -> {
                  take(it);
                  turns.acquire();
                }));
    bench.at(0).until(() -> turns.getQueueLength() == 2);
    assertThat(closed).isEmpty();
    bench
        .at(1_000)
        .until(
            () -> {
              turns.release(2); // whoever waits finds that the load is over
              return closed.size() == 2;
            });

    assertThat(baskets).hasSize(2);
    assertThat(baskets.values().stream().mapToInt(List::size).sum()).isGreaterThan(2);
    assertThat(baskets.values())
        .allSatisfy(all -> assertThat(all).allMatch(basket -> basket.equals(all.get(0))));
    assertThat(closed).containsExactlyInAnyOrder("basket of 0", "basket of 1");
  }

  @Test
  void endsAfterOneIterationForArrivals() {
    Bench bench = Bench.started(Plans.of(arrivalRate(perSecond(3)).hold(SECOND), this::take));
    bench.at(1_000).until(() -> closed.size() == 3);

    assertThat(closed).containsExactlyInAnyOrder("basket of 0", "basket of 1", "basket of 2");
  }

  @Test
  void endsWhenSharedIterationsRunOut() {
    Bench bench = Bench.started(Plans.of(iterations(5).users(2), this::take));
    bench.at(0).until(() -> closed.size() == baskets.size() && !baskets.isEmpty());

    assertThat(bench.counts().checkBalance().succeeded()).isEqualTo(5);
    assertThat(closed).doesNotHaveDuplicates();
  }

  @Test
  void closesAllInReverseOrderDespiteFailure() {
    User user = new User(7);
    user.keep("a", () -> new Basket("a"));
    user.keep(
        "b",
        () ->
            (AutoCloseable)
                () -> {
                  throw new IllegalStateException("does not close");
                });
    user.keep("c", () -> new Basket("c"));
    user.end();
    user.end();

    assertThat(closed).containsExactly("c", "a");
  }

  @Test
  void keepsAnyValueAndRetriesFailedFactory() {
    User user = new User(7);

    assertThatIOException()
        .isThrownBy(
            () ->
                user.keep(
                    "name",
                    () -> {
                      throw new IOException("refused");
                    }));
    assertThat(user.<String, RuntimeException>keep("name", () -> "ann")).isEqualTo("ann");
    assertThat(user.<String, RuntimeException>keep("name", () -> "ben")).isEqualTo("ann");
    user.keep("nothing", () -> null);
    assertThat(user.<String, RuntimeException>keep("nothing", () -> "ben")).isNull();
    user.end();
    assertThat(user.<String, RuntimeException>keep("name", () -> "ben")).isEqualTo("ben");
  }

  @Test
  void letsFactoryWaitForThreadThatNeedsOtherState() throws Exception {
    User user = new User(7);
    user.keep(
        "session",
        () -> {
          FutureTask<Basket> other =
              new FutureTask<>(() -> user.keep("socket", () -> new Basket("socket")));
          Thread.ofVirtual().start(other);
          other.get();
          return new Basket("session");
        });
    user.end();

    assertThat(closed).containsExactly("session", "socket");
  }

  @Test
  void rejectsFactoryThatAsksForItsOwnKey() {
    User user = new User(7);

    assertThatIllegalStateException()
        .isThrownBy(() -> user.keep("a", () -> user.keep("a", () -> 1)))
        .withMessageContaining("asks for the same key");
  }

  static List<Scenario> measurements() {
    return List.of(
        it -> it.step("a", () -> 1),
        it -> it.recordRequest("a", Duration.ZERO),
        it -> it.recordPhase("a", "b", Duration.ZERO),
        it -> ClientIteration.of(it).request("a").record(0, 1, null),
        it -> ClientIteration.of(it).request("a").phase("b", Duration.ZERO));
  }

  @ParameterizedTest
  @MethodSource("measurements")
  void rejectsMeasurementsOfIterationKeptInState(Scenario measurement) {
    Bench bench =
        Bench.started(
            Plans.of(iterations(2).users(1), it -> measurement.run(it.userState("it", () -> it))));

    assertThat(bench.at(0).ended().errors())
        .singleElement()
        .satisfies(
            error ->
                assertThat(error.samples().getFirst()).contains("an iteration that has ended"));
  }

  private Basket take(Iteration it) {
    Basket basket = it.userState(this, () -> new Basket("basket of " + it.user()));
    baskets.computeIfAbsent(it.user(), _ -> new CopyOnWriteArrayList<>()).add(basket);
    return basket;
  }
}
