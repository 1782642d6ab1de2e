package io.orcastrike.core.internal.protocol;

/**
 * Adds a header with sender and sequence number to outgoing messages.
 *
 * <p>Used by one thread at a time.
 */
final class EnvelopeFactory {
  private final String process;
  private long number;

  EnvelopeFactory(String process) {
    this.process = process;
  }

  /** Wraps a message with the next sequence number. */
  Envelope wrap(Message message, String run, String leader, ClockReading now) {
    return new Envelope(
        new Header(Header.VERSION, run, leader, process, ++number, now.wall()), message);
  }
}
