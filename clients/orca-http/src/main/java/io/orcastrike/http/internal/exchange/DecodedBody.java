package io.orcastrike.http.internal.exchange;

import io.orcastrike.http.internal.encoding.ContentDecoder;
import io.orcastrike.http.internal.encoding.KeptBody;
import io.orcastrike.http.internal.wire.ResponseTooLargeException;
import io.orcastrike.http.internal.wire.WireResponse;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The body of a response, taken off the wire and decoded. */
public final class DecodedBody {
  private static final int MAX_OF_FAILED = 1_000_000;
  private static final int PIECE = 4 * 1024;

  private final WireResponse reply;
  private final String call;
  private final @Nullable String encoding;

  /**
   * Wraps a response's body.
   *
   * @param call method and path, for messages
   */
  public DecodedBody(WireResponse reply, String call) {
    this.reply = reply;
    this.call = call;
    boolean isEncoded = reply.head().first("Content-Encoding") != null;
    this.encoding = isEncoded ? String.join(",", reply.head().all("Content-Encoding")) : null;
  }

  /**
   * Reads the whole body.
   *
   * @throws IOException if reading fails or the body is too long
   */
  public KeptBody keep(long maxBytes) throws IOException {
    try {
      // Incompressible data grows slightly when compressed.
      long max = encoding == null ? maxBytes : maxBytes + maxBytes / 1_000 + 100;
      KeptBody body = new KeptBody(reply.readAll(max), encoding, maxBytes, call);
      if (reply.endsWithConnection()) {
        body.bytes(); // only its compression can show that such a body was cut off
      }
      return body;
    } catch (ResponseTooLargeException _) {
      throw KeptBody.tooLarge(maxBytes, call);
    }
  }

  /** Reads up to one megabyte of a failed call's body, ignoring read errors. */
  public KeptBody ofFailed(long maxBytes) {
    long max = Math.min(maxBytes, MAX_OF_FAILED);
    ByteArrayOutputStream beginning = new ByteArrayOutputStream();
    byte[] some = new byte[PIECE];
    try (InputStream decoded = decoded()) {
      int count = 0;
      while (count >= 0 && beginning.size() < max) {
        beginning.write(some, 0, count);
        count = decoded.read(some, 0, (int) Math.min(PIECE, max - beginning.size()));
      }
    } catch (IOException _) {
      // the status matters more than a truncated body
    }
    return new KeptBody(beginning.toByteArray(), null, max, call);
  }

  /** Reads what arrives first of a body that may never end, ignoring read errors. */
  public KeptBody firstPiece() {
    byte[] some = new byte[PIECE];
    int count;
    try (InputStream decoded = decoded()) {
      count = Math.max(decoded.read(some), 0);
    } catch (IOException _) {
      count = 0; // the head matters more
    }
    return new KeptBody(Arrays.copyOf(some, count), null, PIECE, call);
  }

  /** Returns the body as a stream. */
  public InputStream decoded() throws IOException {
    return encoding == null ? reply.body() : ContentDecoder.of(reply.body(), encoding);
  }
}
