package io.orcastrike.nativetls;

import java.nio.ByteBuffer;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.conscrypt.AllocatedBuffer;
import org.conscrypt.BufferAllocator;

/**
 * The buffers through which engines pass bytes to native code. Otherwise each engine would allocate
 * its own, which only the garbage collector frees. A buffer is lent for one native call, so there
 * are about as many as carrier threads.
 *
 * <p>Safe for use by many threads.
 */
final class DirectBuffers extends BufferAllocator {
  /** Fits the largest record. An engine passes anything larger in pieces. */
  private static final int BYTES = 18 * 1024;

  private final Queue<Lent> free = new ConcurrentLinkedQueue<>();

  @Override
  public AllocatedBuffer allocateDirectBuffer(int capacity) {
    Lent buffer = free.poll();
    return buffer == null ? new Lent() : buffer;
  }

  private final class Lent extends AllocatedBuffer {
    private final ByteBuffer bytes = ByteBuffer.allocateDirect(BYTES);

    @Override
    public ByteBuffer nioBuffer() {
      return bytes;
    }

    @Override
    public AllocatedBuffer release() {
      bytes.clear();
      free.add(this);
      return this;
    }
  }
}
