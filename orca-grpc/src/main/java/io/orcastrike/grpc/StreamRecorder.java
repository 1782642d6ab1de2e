package io.orcastrike.grpc;

import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.orcastrike.api.client.ConnectionRecorder;
import io.orcastrike.api.internal.conversation.Gaps;

/**
 * Records the messages, the gaps and the end of one stream.
 *
 * <p>Safe for use by many threads.
 */
final class StreamRecorder {
  static final String PROTOCOL = "grpc";

  private final ConnectionRecorder recorder;
  private final MethodDescriptor.MethodType type;
  private final CallSettings settings;
  private final Gaps gaps;
  private boolean heldBack;
  private boolean ended;

  StreamRecorder(
      ConnectionRecorder recorder,
      MethodDescriptor<?, ?> method,
      CallSettings settings,
      long begin) {
    this.recorder = recorder;
    this.type = method.getType();
    this.settings = settings;
    this.gaps = new Gaps(settings.stepOf(method), "message", begin);
  }

  void sent() {
    recorder.sent();
  }

  synchronized void received(long nanos) {
    if (ended || type.serverSendsOneMessage()) {
      recorder.received();
    } else {
      gaps.arrived(recorder, nanos);
    }
  }

  /** Reports that the client has stopped reading. The time until it resumes is no gap. */
  synchronized void heldBack() {
    heldBack = true;
  }

  synchronized void resumed() {
    heldBack = false;
    gaps.resumed(System.nanoTime());
  }

  /** Reports that the client has ended the stream. A later status is not counted. */
  synchronized void cancelled() {
    if (!ended) {
      ended = true;
      recordSilence();
      recorder.closed();
    }
  }

  /** Counts the status as a normal end or as a loss. */
  synchronized void ended(Status status) {
    if (ended) {
      return;
    }
    ended = true;
    if (!settings.isSuccess(status)) {
      recorder.lost(status.getCode().name());
      return;
    }
    recorder.ended(status.getCode().name());
    if (status.getCode() == Status.Code.DEADLINE_EXCEEDED) {
      recordSilence(); // the test chose when to stop listening
    }
  }

  private void recordSilence() {
    if (!heldBack && !type.serverSendsOneMessage()) {
      gaps.closed(recorder, System.nanoTime());
    }
  }
}
