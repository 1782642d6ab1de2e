package io.orcastrike.samples.diagnosis;

/** A log that one thread writes at a time. */
final class AuditLog {
  private final StringBuilder buffer = new StringBuilder();

  synchronized void append(String line, boolean flush) throws InterruptedException {
    buffer.append(line).append('\n');
    if (flush || buffer.length() > 1 << 20) {
      Thread.sleep(50); // stands for a slow disk
      buffer.setLength(0);
    }
  }
}
