package io.orcastrike.grpc;

/**
 * Limits the messages of a stream that have arrived and that the stub has not read. They are
 * requested one by one, since nothing tells how large the next one is. Beyond the limit, flow
 * control slows the server.
 *
 * <p>Safe for use by many threads.
 */
final class ReadAhead {
  static final int MAX_MESSAGES = 1_000;
  static final long MAX_BYTES = 1 << 20;

  private final StreamRecorder recorder;
  private int messages;
  private long bytes;

  ReadAhead(StreamRecorder recorder) {
    this.recorder = recorder;
  }

  /** Adds a message, and tells whether to request another. */
  synchronized boolean add(long size) {
    messages++;
    bytes += size;
    if (isFull()) {
      recorder.heldBack();
    }
    return !isFull();
  }

  /** Removes a message, and tells whether to request another. */
  synchronized boolean remove(long size) {
    boolean wasFull = isFull();
    messages--;
    bytes -= size;
    boolean resumes = wasFull && !isFull();
    if (resumes) {
      recorder.resumed();
    }
    return resumes;
  }

  private boolean isFull() {
    return messages >= MAX_MESSAGES || bytes >= MAX_BYTES;
  }
}
