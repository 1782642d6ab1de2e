package io.orcastrike.grpc;

/**
 * Limits the messages of a stream that have arrived and that the stub has not read. They are
 * requested one by one, since nothing tells how large the next one is. Beyond the limit, flow
 * control slows the server.
 *
 * <p>Safe for use by many threads.
 */
final class ReadAhead {
  private final Limit limit;
  private final StreamRecorder recorder;
  private int messages;
  private long bytes;

  /** How much a stream keeps of what the test has not read. */
  record Limit(int messages, long bytes) {}

  ReadAhead(Limit limit, StreamRecorder recorder) {
    this.limit = limit;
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
    return messages >= limit.messages || bytes >= limit.bytes;
  }
}
