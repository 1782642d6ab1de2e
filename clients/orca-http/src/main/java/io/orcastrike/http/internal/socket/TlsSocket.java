package io.orcastrike.http.internal.socket;

import io.orcastrike.http.internal.tls.TlsContext;
import io.orcastrike.http.internal.tls.TlsErrors;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousCloseException;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLEngineResult.Status;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * TLS over another socket. It drives an engine, since a provider's {@code SSLSocket} may pin the
 * carrier thread while it waits, and cannot use a poller. Its buffers are {@linkplain Buffers
 * borrowed}, and given back as soon as they are empty.
 *
 * <p>Like browsers, it accepts an end of the stream without close_notify, unless a record is cut
 * off.
 */
@SuppressWarnings("ByteBufferBackingArray") // each buffer wraps a whole array
public final class TlsSocket implements ClientSocket {
  /** The most data in one record (RFC 8446, section 5.1). */
  private static final int MAX_RECORD = 16 * 1024;

  private final SSLEngine engine;
  private final Runnable free;
  private final AtomicBoolean released = new AtomicBoolean();

  /** Also stands for a buffer that is not borrowed. */
  private final ByteBuffer nothing = ByteBuffer.allocate(0);

  private volatile ClientSocket transport;

  /** Records that are not yet decrypted, between position and limit. */
  private ByteBuffer received = nothing;

  /** Decrypted bytes that are not yet read, between position and limit. */
  private ByteBuffer plain = nothing;

  /** Records that are not yet sent, before the position. */
  private ByteBuffer unsent = nothing;

  /** Small until the server has sent a larger record. */
  private int receiveSize = Buffers.SMALL;

  /**
   * Whether the last read of this response filled a large buffer, so that more has probably
   * arrived. A user who waits for the next record must not hold a bulk buffer.
   */
  private boolean isFast;

  private boolean ended;

  /** Takes over a connected socket and a new engine. Call {@link #handshake} next. */
  public TlsSocket(ClientSocket transport, TlsContext.Engine engine) {
    this.transport = transport;
    this.engine = engine.ssl();
    this.free = engine.free();
  }

  /** Performs the handshake. If it fails, the server is sent the alert. */
  public void handshake() throws IOException {
    try {
      engine.beginHandshake();
      while (respond() == HandshakeStatus.NEED_UNWRAP) {
        awaitRecord();
      }
    } catch (SSLException e) {
      closeEngine();
      throw e;
    }
    receiveSize = Buffers.SMALL; // large certificates say nothing about the responses
  }

  /** Returns the protocol agreed by ALPN; empty or null if there is none. */
  public @Nullable String protocol() {
    return engine.getApplicationProtocol();
  }

  @Override
  public int read(byte[] into, int from, int length) throws IOException {
    decrypt(true);
    return take(into, from, length);
  }

  @Override
  public int readNow(byte[] into, int from, int length) throws IOException {
    return decrypt(false) ? take(into, from, length) : 0;
  }

  @Override
  public long readAt() {
    return transport.readAt();
  }

  @Override
  public void write(byte[] bytes, int from, int length) throws IOException {
    ByteBuffer source = ByteBuffer.wrap(bytes, from, length);
    isFast = false;
    while (source.hasRemaining()) {
      SSLEngineResult result = wrap(source);
      if (result.getStatus() == Status.CLOSED) {
        throw new EOFException("connection closed");
      }
      if (isHandshaking(result)) { // the server renegotiates
        respond();
        if (result.getHandshakeStatus() == HandshakeStatus.NEED_UNWRAP) {
          awaitRecord();
        }
      }
    }
    flush();
  }

  @Override
  public boolean isQuiet(boolean probe) throws IOException {
    if (probe || received.hasRemaining()) {
      return !decrypt(false);
    }
    return !ended && !plain.hasRemaining() && transport.isQuiet(false);
  }

  @Override
  public ClientSocket over(ClientSocket next) {
    transport = next;
    return this;
  }

  @Override
  public void close() throws IOException {
    closeEngine();
    transport.close();
  }

  /** Closes without a close_notify, which could block on the target. */
  @Override
  public void abort() throws IOException {
    try {
      transport.abort();
    } finally {
      release();
    }
  }

  private int take(byte[] into, int from, int length) {
    if (!plain.hasRemaining()) {
      return -1;
    }
    int count = Math.min(length, plain.remaining());
    plain.get(into, from, count);
    plain = keptUnlessEmpty(plain);
    return count;
  }

  /** Processes records until there is data or the stream ends; false if that needs a wait. */
  private boolean decrypt(boolean wait) throws IOException {
    while (!plain.hasRemaining() && !ended) {
      if (!unwrap() && !receive(wait)) {
        return false;
      }
    }
    return true;
  }

  private void awaitRecord() throws IOException {
    if (!unwrap()) {
      receive(true);
    }
    if (ended) {
      throw new SSLException("connection closed during the handshake");
    }
  }

  /** Decrypts a record; false if no whole one has arrived. */
  private boolean unwrap() throws IOException {
    if (!received.hasRemaining()) {
      return false;
    }
    SSLEngineResult result = unwrapOnce();
    while (result.getStatus() == Status.BUFFER_OVERFLOW) {
      plain = grown(plain);
      result = unwrapOnce();
    }
    received = keptUnlessEmpty(received);
    plain = keptUnlessEmpty(plain);
    if (result.getStatus() == Status.BUFFER_UNDERFLOW) {
      return false;
    }
    if (result.getStatus() == Status.CLOSED) {
      if (released.get()) {
        throw new AsynchronousCloseException(); // the server has not ended the stream
      }
      ended = true;
    } else if (isHandshaking(result)) {
      respond();
    }
    return true;
  }

  private SSLEngineResult unwrapOnce() throws SSLException {
    plain = orBorrowed(plain, Buffers.LARGE);
    try {
      return engine.unwrap(received, plain.compact());
    } catch (SSLException e) {
      throw TlsErrors.readable(e);
    } finally {
      plain.flip();
    }
  }

  /** Reads from the transport; false if nothing has arrived. */
  private boolean receive(boolean wait) throws IOException {
    received = orBorrowed(received, isFast ? Buffers.BULK : receiveSize);
    if (received.remaining() == received.capacity()) {
      received = grown(received);
      receiveSize = Buffers.LARGE;
    } else if (isFast && received.capacity() < Buffers.BULK) {
      received = moved(received, Buffers.BULK);
    }
    byte[] bytes = received.compact().flip().array();
    int to = received.limit();
    int count =
        wait
            ? transport.read(bytes, to, bytes.length - to)
            : transport.readNow(bytes, to, bytes.length - to);
    if (count < 0 && to > 0) {
      throw new EOFException("connection closed within a TLS record");
    }
    ended = count < 0;
    isFast = bytes.length >= Buffers.LARGE && to + count == bytes.length;
    received = keptUnlessEmpty(received.limit(to + Math.max(count, 0)));
    return count != 0;
  }

  /**
   * Runs the engine's tasks and sends its messages, and returns what it needs next. This ends only
   * with a wrap that produces nothing, since Netty's engine reports a failure, or the end of the
   * handshake, only in the call after its last message.
   */
  private HandshakeStatus respond() throws IOException {
    while (true) {
      SSLEngineResult result = wrap(nothing);
      HandshakeStatus status = result.getHandshakeStatus();
      if (result.getStatus() == Status.CLOSED) {
        throw new SSLException("connection closed during the handshake");
      } else if (status == HandshakeStatus.NEED_TASK) {
        engine.getDelegatedTask().run();
      } else if (status != HandshakeStatus.NEED_WRAP && result.bytesProduced() == 0) {
        flush();
        return status;
      }
    }
  }

  private SSLEngineResult wrap(ByteBuffer source) throws IOException {
    SSLEngineResult result = wrapOnce(source);
    while (result.getStatus() == Status.BUFFER_OVERFLOW) {
      if (unsent.position() > 0) {
        flush();
      } else {
        unsent = grown(unsent.flip()).clear();
      }
      result = wrapOnce(source);
    }
    return result;
  }

  private SSLEngineResult wrapOnce(ByteBuffer source) throws SSLException {
    if (unsent.capacity() == 0) {
      int size = source.remaining() > MAX_RECORD ? Buffers.BULK : Buffers.LARGE;
      unsent = ByteBuffer.wrap(Buffers.borrow(size));
    }
    try {
      return engine.wrap(source, unsent);
    } catch (SSLException e) {
      throw TlsErrors.readable(e);
    }
  }

  private void flush() throws IOException {
    ByteBuffer records = unsent;
    unsent = nothing;
    if (records.position() > 0) {
      transport.write(records.array(), 0, records.position());
    }
    Buffers.giveBack(records.array());
  }

  /** Sends the close_notify, or the alert of a failed handshake, and frees the engine. */
  private void closeEngine() {
    try {
      engine.closeOutbound();
      while (!engine.isOutboundDone() && wrap(nothing).bytesProduced() > 0) {}
      flush();
    } catch (IOException _) {
      // the server has gone
    } finally {
      release();
    }
  }

  private void release() {
    if (!released.getAndSet(true)) {
      free.run();
    }
  }

  private ByteBuffer keptUnlessEmpty(ByteBuffer buffer) {
    if (buffer.hasRemaining()) {
      return buffer;
    }
    Buffers.giveBack(buffer.array());
    return nothing;
  }

  private static ByteBuffer orBorrowed(ByteBuffer buffer, int size) {
    return buffer.capacity() > 0 ? buffer : ByteBuffer.wrap(Buffers.borrow(size)).flip();
  }

  /** Exchanges a buffer for a larger one with the same remaining bytes. */
  private static ByteBuffer grown(ByteBuffer buffer) throws SSLException {
    if (buffer.capacity() >= Buffers.BULK) {
      throw new SSLException("TLS record is too large");
    }
    return moved(buffer, buffer.capacity() < Buffers.LARGE ? Buffers.LARGE : Buffers.BULK);
  }

  private static ByteBuffer moved(ByteBuffer buffer, int size) {
    ByteBuffer larger = ByteBuffer.wrap(Buffers.borrow(size)).put(buffer).flip();
    Buffers.giveBack(buffer.array());
    return larger;
  }

  private static boolean isHandshaking(SSLEngineResult result) {
    return result.getHandshakeStatus() != HandshakeStatus.NOT_HANDSHAKING;
  }
}
