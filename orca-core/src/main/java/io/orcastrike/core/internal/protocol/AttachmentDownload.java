package io.orcastrike.core.internal.protocol;

import io.orcastrike.core.internal.load.SetUpRows;
import io.orcastrike.core.loader.InlineBundle;
import java.io.ByteArrayOutputStream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Collects the attachments of an invitation on a drone, one piece after another.
 *
 * <p>Used by one thread at a time.
 */
final class AttachmentDownload {
  private static final int MAX_BYTES = Math.max(InlineBundle.MAX_BYTES, SetUpRows.MAX_BYTES);

  private final Deque<String> missing;
  private final Map<String, byte[]> complete = new HashMap<>();
  private ByteArrayOutputStream partial = new ByteArrayOutputStream();
  private long receipt;

  AttachmentDownload(List<String> digests) {
    this.missing = new ArrayDeque<>(digests);
  }

  boolean isDone() {
    return missing.isEmpty();
  }

  /** Returns the request for the next piece, or only the last receipt once it is done. */
  Message.Fetch next(Header prompt) {
    return new Message.Fetch(
        isDone() ? "" : missing.getFirst(), partial.size(), receipt, prompt.sentAt());
  }

  /** Adds a piece if it is the next one, and tells whether it was. */
  boolean add(Header from, Message.Piece piece) {
    if (!piece.digest().equals(missing.peekFirst())
        || piece.offset() != partial.size()
        || piece.total() > MAX_BYTES) {
      return false;
    }
    byte[] content = new byte[piece.content().remaining()];
    piece.content().duplicate().get(content);
    partial.writeBytes(content);
    receipt = from.sentAt();
    if (partial.size() >= piece.total()) {
      complete.put(missing.removeFirst(), partial.toByteArray());
      partial = new ByteArrayOutputStream();
    }
    return true;
  }

  /** Returns the complete attachments by digest, and keeps nothing: a session outlives its run. */
  Map<String, byte[]> close() {
    Map<String, byte[]> all = Map.copyOf(complete);
    missing.clear();
    complete.clear();
    partial = new ByteArrayOutputStream();
    return all;
  }
}
