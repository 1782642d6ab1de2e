package io.orcastrike.api.internal.conversation;

import io.orcastrike.api.client.ConnectionRecorder;

/**
 * Times the first message of a stream, and the gaps between the others. Instants are by {@link
 * System#nanoTime()}.
 *
 * <p>Safe for use by many threads.
 */
public final class Gaps {
  private final String step;
  private final String firstName;
  private final String gapName;
  private long last;
  private long longest;
  private long count;

  /**
   * Creates the phases {@code first <noun>} and {@code <noun> gap} of a step.
   *
   * @param begin when the call was due
   */
  public Gaps(String step, String noun, long begin) {
    this.step = step;
    this.firstName = "first " + noun;
    this.gapName = noun + " gap";
    this.last = begin;
  }

  /** Times and counts a message. */
  public synchronized void arrived(ConnectionRecorder recorder, long nanos) {
    long gap = Math.max(0, nanos - last);
    recorder.recordPhase(step, count == 0 ? firstName : gapName, last, last + gap);
    recorder.received();
    longest = count++ == 0 ? 0 : Math.max(longest, gap);
    last += gap;
  }

  /** Starts the gap anew, because the client itself has held the stream back until now. */
  public synchronized void resumed(long nanos) {
    last = nanos;
  }

  /**
   * Records the silence before the test ended the stream, if it is longer than every gap. Without
   * any message, the silence began with the call.
   */
  public synchronized void closed(ConnectionRecorder recorder, long nanos) {
    if (nanos - last > longest) {
      recorder.recordPhase(step, gapName, last, nanos);
      last = nanos;
    }
  }

  /** Returns how many messages have arrived. */
  public synchronized long count() {
    return count;
  }
}
