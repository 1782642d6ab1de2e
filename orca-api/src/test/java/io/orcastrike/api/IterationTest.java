package io.orcastrike.api;

import static java.time.Duration.ofNanos;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.api.Iteration.WriteFunction;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class IterationTest {
  private final Recorded iteration = new Recorded();
  private int calls;

  @Test
  void returnsResultOfStepAction() throws Exception {
    String page = iteration.step("catalog", () -> "items");

    assertThat(page).isEqualTo("items");
    assertThat(iteration.events).containsExactly("catalog ok");
  }

  @Test
  void pausesBetweenBoundsInclusive() throws Exception {
    for (int i = 0; i < 100; i++) {
      iteration.pause(ofNanos(5), ofNanos(7));
    }
    iteration.pause(ofSeconds(1), ofSeconds(1));

    assertThat(iteration.pauses).containsOnly(ofNanos(5), ofNanos(6), ofNanos(7), ofSeconds(1));
  }

  @Test
  void rejectsSwappedOrNegativePauseBounds() {
    assertThatExceptionOfType(UsageException.class)
        .isThrownBy(() -> iteration.pause(ofSeconds(2), ofSeconds(1)))
        .withMessage("pause bounds must be 0 <= min <= max, were 2 s and 1 s");
    assertThatExceptionOfType(UsageException.class)
        .isThrownBy(() -> iteration.pause(ofSeconds(-1), ofSeconds(1)));
  }

  @Test
  void picksAnyElement() {
    assertThat(Stream.generate(() -> iteration.pick(List.of("a", "b", "c"))).limit(100))
        .containsOnly("a", "b", "c");
  }

  @Test
  void failsToPickFromEmptyList() {
    assertThatExceptionOfType(NoSuchElementException.class)
        .isThrownBy(() -> iteration.pick(List.of()))
        .withMessage("cannot pick an element of an empty list");
  }

  @Test
  void runsVoidStepAction() throws Exception {
    iteration.step(
        "statement",
        () -> {
          calls += 2;
        });
    iteration.step("expression", () -> ++calls);
    iteration.step("void method", this::call);
    iteration.step("lambda of a void method", () -> call());

    assertThat(calls).isEqualTo(5);
    assertThat(iteration.events)
        .containsExactly(
            "statement ok", "expression ok", "void method ok", "lambda of a void method ok");
  }

  @Test
  void acceptsMethodReferenceAsStepAction() throws Exception {
    int length = iteration.step("length", "four"::length);

    assertThat(length).isEqualTo(4);
  }

  @Test
  void recordsAndRethrowsStepException() {
    assertThatExceptionOfType(IOException.class)
        .isThrownBy(
            () ->
                iteration.step(
                    "get",
                    () -> {
                      fail();
                    }))
        .withMessage("refused");
    assertThatIllegalStateException()
        .isThrownBy(
            () ->
                iteration.step(
                    "throw",
                    () -> {
                      throw new IllegalStateException();
                    }));

    assertThat(iteration.events).containsExactly("get failed", "throw failed");
  }

  @Test
  void recordsCheckAndContinuesWhenRequirePasses() {
    iteration.require("has items", true);

    assertThat(iteration.events).containsExactly("check has items true");
  }

  @Test
  void recordsCheckAndEndsIterationWhenRequireFails() {
    assertThatThrownBy(() -> iteration.require("has items", false))
        .isInstanceOf(RequirementException.class)
        .hasMessage("required: has items");

    assertThat(iteration.events).containsExactly("check has items false");
  }

  @Test
  void runsScenarioBodyOnFakeIteration() throws Exception {
    Scenario body =
        it -> {
          String page = it.step("catalog", () -> "items");
          it.check("has items", page.contains("item"));
        };

    body.run(iteration);

    assertThat(iteration.events).containsExactly("catalog ok", "check has items true");
  }

  private void call() {
    calls++;
  }

  private static void fail() throws IOException {
    throw new IOException("refused");
  }

  /** Writes down what happened. */
  private static final class Recorded implements Iteration {
    final List<String> events = new ArrayList<>();
    final List<Duration> pauses = new ArrayList<>();
    private final RandomGenerator random = new SplittableRandom(1);

    @Override
    public <T> T writeAndGet(Ledger ledger, WriteFunction<T> action) throws Exception {
      return action.write("id");
    }

    @Override
    public <T> List<T> inParallel(String name, List<? extends Callable<T>> calls) {
      throw new UnsupportedOperationException();
    }

    @Override
    public <T> T step(String name, Callable<T> action) throws Exception {
      boolean done = false;
      try {
        T result = action.call();
        done = true;
        return result;
      } finally {
        events.add(name + (done ? " ok" : " failed"));
      }
    }

    @Override
    public void recordPhase(String request, String phase, Duration took) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void recordRequest(String name, Duration took, @Nullable Throwable failure) {
      events.add(name + " ok");
    }

    @Override
    public <T> T unwrap(Class<T> type) {
      throw new UnsupportedOperationException();
    }

    @Override
    public <T> T poll(
        String name,
        Duration interval,
        Duration timeout,
        Callable<T> attempt,
        Predicate<? super T> until)
        throws Exception {
      return step(name, attempt);
    }

    @Override
    public <T, E extends Exception> T userState(Object key, Factory<T, E> factory) throws E {
      return factory.create();
    }

    @Override
    public boolean check(String name, boolean passed) {
      events.add("check %s %s".formatted(name, passed));
      return passed;
    }

    @Override
    public long number() {
      return 0;
    }

    @Override
    public long user() {
      return 0;
    }

    @Override
    public boolean isActive() {
      return true;
    }

    @Override
    public void leave(String reason) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void resetUserState(Object key) {}

    @Override
    public RandomGenerator random() {
      return random;
    }

    @Override
    public <T> T row(Feeder<T> feeder) {
      throw new IllegalArgumentException(feeder.name());
    }

    @Override
    public void pause(Duration duration) {
      pauses.add(duration);
    }

    @Override
    public void count(String counter, long amount) {}

    @Override
    public void record(String distribution, double value) {}

    @Override
    public void record(String share, boolean isHit) {}
  }
}
