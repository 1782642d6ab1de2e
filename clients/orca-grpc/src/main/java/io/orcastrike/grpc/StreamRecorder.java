package io.orcastrike.grpc;

import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.orcastrike.api.client.ConnectionRecorder;
import io.orcastrike.api.internal.conversation.Gaps;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Records the messages, the gaps and the end of one stream. A call that never gets a place on a
 * connection is only a failed step, so nothing is recorded for it here.
 *
 * <p>Safe for use by many threads.
 */
final class StreamRecorder {
  static final String PROTOCOL = "grpc";

  private final Supplier<ConnectionRecorder> opener;
  private final MethodDescriptor.MethodType type;
  private final CallSettings settings;
  private final Gaps gaps;
  private @Nullable ConnectionRecorder recorder;
  private long sentBeforeOpen;
  private boolean heldBack;
  private boolean ended;

  StreamRecorder(
      Supplier<ConnectionRecorder> opener,
      MethodDescriptor<?, ?> method,
      CallSettings settings,
      long due) {
    this.opener = opener;
    this.type = method.getType();
    this.settings = settings;
    this.gaps = new Gaps(settings.stepOf(method), "message", due);
  }

  /** Reports that the stream has a place on a connection, and counts it the first time. */
  synchronized ConnectionRecorder opened() {
    ConnectionRecorder opened = recorder;
    if (opened == null) {
      opened = opener.get();
      recorder = opened;
      for (long i = 0; i < sentBeforeOpen; i++) {
        opened.sent();
      }
      if (ended) {
        opened.closed();
      }
    }
    return opened;
  }

  synchronized void sent() {
    if (recorder == null) {
      sentBeforeOpen++;
    } else {
      recorder.sent();
    }
  }

  synchronized void received(long nanos) {
    if (ended || type.serverSendsOneMessage()) {
      opened().received();
    } else {
      gaps.arrived(opened(), nanos);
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
    if (!ended && recorder != null) {
      recordSilence();
      opened().closed();
    }
    ended = true;
  }

  /** Counts the status as a normal end or as a loss. */
  synchronized void ended(Status status) {
    boolean isOpen = !ended && recorder != null;
    ended = true;
    if (!isOpen) {
      return;
    }
    if (!settings.isSuccess(status)) {
      opened().lost(status.getCode().name());
      return;
    }
    opened().ended(status.getCode().name());
    if (status.getCode() == Status.Code.DEADLINE_EXCEEDED) {
      recordSilence(); // the test chose when to stop listening
    }
  }

  private void recordSilence() {
    if (!heldBack && !type.serverSendsOneMessage()) {
      gaps.closed(opened(), System.nanoTime());
    }
  }
}
