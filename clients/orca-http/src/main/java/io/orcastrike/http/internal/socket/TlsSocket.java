package io.orcastrike.http.internal.socket;

import io.orcastrike.http.internal.tls.TlsErrors;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.locks.ReentrantLock;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLEngineResult.Status;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * TLS over another socket. It drives an engine, since a provider's {@code SSLSocket} may pin the
 * carrier thread while it waits, and cannot use a poller.
 *
 * <p>Like browsers, it accepts an end of the stream without close_notify, unless a record is cut
 * off.
 */
public final class TlsSocket implements ClientSocket {
  /** Buffers start small, as there may be tens of thousands of connections. */
  private static final int SMALL = 4 * 1024;

  /** Fits the largest record. */
  private static final int LARGE = 18 * 1024;

  private static final int MAX = 4 * LARGE;

  private final SSLEngine engine;
  private final ByteBuffer nothing = ByteBuffer.allocate(0);

  /** Held while the engine is in use, so that an abort does not free it then. */
  private final ReentrantLock inUse = new ReentrantLock();

  private volatile ClientSocket transport;

  /** Records that are not yet decrypted, between position and limit. */
  private ByteBuffer received = ByteBuffer.allocate(SMALL).flip();

  /** Decrypted bytes that are not yet read, between position and limit. */
  private ByteBuffer plain = ByteBuffer.allocate(SMALL).flip();

  /** Records that are not yet sent, before the position. */
  private ByteBuffer unsent = ByteBuffer.allocate(SMALL);

  private boolean ended;
  private boolean released;

  /** Takes over a connected socket and a new engine. Call {@link #handshake} next. */
  public TlsSocket(ClientSocket transport, SSLEngine engine) {
    this.transport = transport;
    this.engine = engine;
  }

  /** Performs the handshake. If it fails, the server is sent the alert. */
  public void handshake() throws IOException {
    inUse.lock();
    try {
      engine.beginHandshake();
      while (respond() == HandshakeStatus.NEED_UNWRAP) {
        awaitRecord();
      }
    } catch (SSLException e) {
      release(true);
      throw TlsErrors.readable(e);
    } finally {
      inUse.unlock();
    }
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
    inUse.lock();
    try {
      while (source.hasRemaining()) {
        SSLEngineResult result = wrap(source);
        if (result.getStatus() == Status.CLOSED) {
          throw new EOFException("connection closed");
        }
        if (isHandshaking(result) && respond() == HandshakeStatus.NEED_UNWRAP) {
          awaitRecord(); // the server renegotiates
        }
      }
      flush();
    } finally {
      inUse.unlock();
    }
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
    release(true);
    transport.close();
  }

  /**
   * Closes without a close_notify, which could block on the target. If another thread is reading or
   * writing, the engine is freed when that thread aborts in turn.
   */
  @Override
  public void abort() throws IOException {
    transport.abort();
    release(false);
  }

  private int take(byte[] into, int from, int length) {
    if (!plain.hasRemaining()) {
      return -1;
    }
    int count = Math.min(length, plain.remaining());
    plain.get(into, from, count);
    return count;
  }

  /** Processes records until there is data or the stream ends; false if that needs a wait. */
  private boolean decrypt(boolean wait) throws IOException {
    inUse.lock();
    try {
      while (!plain.hasRemaining() && !ended) {
        if (!unwrap() && !receive(wait)) {
          return false;
        }
      }
      return true;
    } finally {
      inUse.unlock();
    }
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
    if (plain.capacity() < received.capacity()) {
      plain = grown(plain); // then a record fits, and the engine keeps nothing back
    }
    SSLEngineResult result;
    try {
      result = engine.unwrap(received, plain.compact());
    } catch (SSLException e) {
      throw TlsErrors.readable(e);
    } finally {
      plain.flip();
    }
    if (result.getStatus() == Status.BUFFER_OVERFLOW) {
      plain = grown(plain);
    } else if (result.getStatus() == Status.CLOSED) {
      ended = true;
    } else if (isHandshaking(result)) {
      respond();
    } else if (result.bytesConsumed() > 0 && result.bytesProduced() == 0) {
      wrap(nothing); // Conscrypt does not tell when it has an answer to a renegotiation
      flush();
    }
    return result.getStatus() != Status.BUFFER_UNDERFLOW;
  }

  /** Reads from the transport; false if nothing has arrived. */
  private boolean receive(boolean wait) throws IOException {
    if (received.remaining() == received.capacity()) {
      received = grown(received);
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
    received.limit(to + Math.max(count, 0));
    return count != 0;
  }

  /** Does what the engine asks for, until it is done or needs a record. */
  private HandshakeStatus respond() throws IOException {
    while (true) {
      HandshakeStatus status = engine.getHandshakeStatus();
      if (status == HandshakeStatus.NEED_TASK) {
        engine.getDelegatedTask().run();
      } else if (status != HandshakeStatus.NEED_WRAP) {
        flush();
        return status;
      } else if (wrap(nothing).getStatus() == Status.CLOSED) {
        throw new SSLException("connection closed during the handshake");
      }
    }
  }

  private SSLEngineResult wrap(ByteBuffer source) throws IOException {
    while (true) {
      SSLEngineResult result = engine.wrap(source, unsent);
      if (result.getStatus() != Status.BUFFER_OVERFLOW) {
        return result;
      }
      if (unsent.position() > 0) {
        flush();
      } else {
        unsent = grown(unsent.flip()).clear();
      }
    }
  }

  private void flush() throws IOException {
    int count = unsent.position();
    if (count > 0) {
      transport.write(unsent.clear().array(), 0, count);
    }
  }

  /** Closes the engine in both directions, whereupon a native one frees its memory. */
  private void release(boolean notify) {
    if (!inUse.tryLock()) {
      return;
    }
    try {
      if (!released) {
        released = true;
        closeEngine(notify);
      }
    } catch (IOException e) {
      // the server has gone, or has not sent its own close_notify, which nobody waits for
    } finally {
      inUse.unlock();
    }
  }

  private void closeEngine(boolean notify) throws IOException {
    try {
      engine.closeOutbound();
      unsent.clear();
      while (!engine.isOutboundDone() && wrap(nothing).bytesProduced() > 0) {}
      if (notify) {
        flush();
      }
    } finally {
      engine.closeInbound();
    }
  }

  private static boolean isHandshaking(SSLEngineResult result) {
    return result.getHandshakeStatus() != HandshakeStatus.NOT_HANDSHAKING;
  }

  /** Returns a larger buffer with the same remaining bytes. */
  private static ByteBuffer grown(ByteBuffer buffer) throws SSLException {
    if (buffer.capacity() >= MAX) {
      throw new SSLException("TLS record is too large");
    }
    return ByteBuffer.allocate(Math.max(LARGE, 2 * buffer.capacity())).put(buffer).flip();
  }
}
