package io.orcastrike.core.internal.engine;

import io.orcastrike.api.UsageException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.jspecify.annotations.Nullable;

/** Runs calls on threads of their own, none of which outlives the caller's wait. */
final class ParallelCalls {
  private ParallelCalls() {}

  /**
   * Returns the results in the order of the actions, or throws what was thrown first. The time by
   * which their pauses have delayed the end counts as a pause of the caller.
   */
  static <T extends @Nullable Object> List<T> run(
      List<Callable<T>> actions, IterationSteps steps, SplittableRandom random) throws Exception {
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
    Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
    ParallelCall.Group group =
        new ParallelCall.Group(Objects.requireNonNull(steps.stepRecorder().open()));
    List<ParallelCall> calls = new ArrayList<>();
    List<FutureTask<T>> tasks = new ArrayList<>();
    for (Callable<T> action : actions) {
      calls.add(new ParallelCall(steps.state(), group, random.split()));
      group.resume(calls.getLast(), steps.now());
      tasks.add(task(forOtherThread(calls.getLast(), action, steps), failures));
    }
    try {
      joinAll(tasks.stream().map(Thread.ofVirtual().name("orca-parallel")::start).toList());
    } finally {
      steps.leaveOut(
          calls.stream().mapToLong(ParallelCall::end).max().orElseThrow()
              - calls.stream().mapToLong(ParallelCall::endWithoutPauses).max().orElseThrow());
    }
    return switch (failures.peek()) {
      case null -> tasks.stream().map(FutureTask::resultNow).toList();
      case Exception first -> throw first;
      case Error first -> throw first;
      case Throwable first -> throw new ExecutionException(first);
    };
  }

  /** Returns what runs an action on another thread, inside the open step of this one. */
  private static <T extends @Nullable Object> Callable<T> forOtherThread(
      ParallelCall call, Callable<T> action, IterationSteps steps) {
    Callable<T> inGroup = steps.stepRecorder().insideOpenStep(action);
    return () -> {
      try {
        return call.run(inGroup, steps::now);
      } catch (UsageException mistake) {
        steps.recordError(null, mistake, false); // another call may have failed first
        throw mistake;
      }
    };
  }

  private static <T extends @Nullable Object> FutureTask<T> task(
      Callable<T> call, Queue<Throwable> failures) {
    return new FutureTask<>(call) {
      @Override
      protected void setException(Throwable thrown) {
        failures.add(thrown);
        super.setException(thrown);
      }
    };
  }

  /**
   * Passes on every interrupt, so the wait has the same bound as code on the caller's own thread: a
   * drone interrupts an overdue iteration until it ends.
   */
  private static void joinAll(List<Thread> threads) throws InterruptedException {
    InterruptedException interrupt = null;
    for (Thread thread : threads) {
      while (thread.isAlive()) {
        try {
          thread.join();
        } catch (InterruptedException e) {
          interrupt = e;
          threads.forEach(Thread::interrupt);
        }
      }
    }
    if (interrupt != null) {
      throw interrupt;
    }
  }
}
