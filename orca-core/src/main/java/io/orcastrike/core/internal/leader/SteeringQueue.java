package io.orcastrike.core.internal.leader;

import io.orcastrike.core.config.SteeringCommand;
import io.orcastrike.core.config.SteeringResponse;
import io.orcastrike.core.internal.text.TextClipper;
import io.orcastrike.result.SteeringEvent;
import io.orcastrike.result.internal.SteeringEventData;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Passes steering commands to the leader's thread and returns its responses.
 *
 * <p>Safe for use by many threads.
 */
final class SteeringQueue {
  private static final int MAX_WAITING = 100;
  private static final int MAX_NAME = 64;
  private static final Duration MAX_WAIT = Duration.ofSeconds(5);

  /** Limited because the result lists them. The run can still be ended after that. */
  private static final int MAX_COMMANDS = 1_000;

  private final BlockingQueue<Request> waiting = new ArrayBlockingQueue<>(MAX_WAITING);
  private volatile boolean closed;
  private int listed;

  /**
   * A command that waits for a response.
   *
   * @param answer holds at most one response
   */
  record Request(SteeringCommand command, String by, BlockingQueue<SteeringResponse> answer) {
    /** Answers; the first answer counts. */
    void answer(SteeringResponse given) {
      answer.offer(given);
    }
  }

  /** Submits a command and waits briefly for the leader's response. */
  SteeringResponse ask(SteeringCommand command, String by) throws InterruptedException {
    Request request = new Request(command, sanitize(by), new ArrayBlockingQueue<>(1));
    if (closed) {
      return SteeringResponse.no("the run has ended");
    }
    if (!waiting.offer(request)) {
      return SteeringResponse.no("too many pending commands");
    }
    if (closed) {
      close(); // the leader may not have seen this one
    }
    SteeringResponse given = request.answer.poll(MAX_WAIT.toNanos(), TimeUnit.NANOSECONDS);
    if (given == null) {
      boolean taken = !waiting.remove(request);
      return SteeringResponse.no(
          "the leader did not respond within %s s%s"
              .formatted(
                  MAX_WAIT.toSeconds(),
                  taken ? "; the command may still take effect" : "; the command was cancelled"));
    }
    return given;
  }

  /** Sanitizes the name, which the sender chooses freely. */
  private static String sanitize(String by) {
    return TextClipper.clip(by, MAX_NAME).replaceAll("\\p{Cntrl}", " ");
  }

  /**
   * Applies the queued commands, on the leader's thread.
   *
   * @param second of the run
   * @param record receives each command with its response
   * @return the responses to give after journaling and sending
   */
  List<Runnable> apply(
      long second, Function<Request, SteeringResponse> apply, Consumer<SteeringEvent> record) {
    List<Runnable> answers = new ArrayList<>();
    for (Request next = waiting.poll(); next != null; next = waiting.poll()) {
      Request request = next;
      boolean isListed = listed < MAX_COMMANDS;
      if (!isListed && !endsRun(request.command())) {
        request.answer(
            SteeringResponse.no(
                String.format(Locale.ROOT, "too many commands (limit %,d per run)", MAX_COMMANDS)));
        continue;
      }
      SteeringResponse answer = apply.apply(request);
      if (isListed) {
        listed++;
        record.accept(
            new SteeringEventData(
                second, request.command().text(), request.by(), answer.accepted(), answer.text()));
      }
      answers.add(() -> request.answer(answer));
    }
    return answers;
  }

  /** Tells whether a command to stop or abort waits. */
  boolean hasStop() {
    return waiting.stream().map(Request::command).anyMatch(SteeringQueue::endsRun);
  }

  private static boolean endsRun(SteeringCommand command) {
    return command instanceof SteeringCommand.Stop || command instanceof SteeringCommand.Abort;
  }

  /** Refuses all queued and future commands. */
  void close() {
    closed = true;
    for (Request request = waiting.poll(); request != null; request = waiting.poll()) {
      request.answer(SteeringResponse.no("the run has ended"));
    }
  }
}
