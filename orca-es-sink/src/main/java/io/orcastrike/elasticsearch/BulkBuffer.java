package io.orcastrike.elasticsearch;

import java.util.ArrayList;
import java.util.List;

/**
 * Collects documents into bulk requests.
 *
 * <p>Used by one thread at a time.
 */
final class BulkBuffer {
  private static final int MAX_DOCUMENTS = 500;
  private static final int MAX_BYTES = 4 << 20;

  private final BulkSender sender;
  private final List<Document> documents = new ArrayList<>();
  private int bytes;

  BulkBuffer(BulkSender sender) {
    this.sender = sender;
  }

  /** Adds documents, and sends whenever the buffer is full. */
  void add(List<Document> more) throws InterruptedException {
    for (Document document : more) {
      documents.add(document);
      bytes += document.body().length();
      if (documents.size() == MAX_DOCUMENTS || bytes >= MAX_BYTES) {
        send();
      }
    }
  }

  /** Sends the buffered documents. */
  void send() throws InterruptedException {
    if (!documents.isEmpty()) {
      sender.send(List.copyOf(documents));
      documents.clear();
      bytes = 0;
    }
  }
}
