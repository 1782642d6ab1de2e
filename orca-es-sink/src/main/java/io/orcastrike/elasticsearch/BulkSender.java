package io.orcastrike.elasticsearch;

import co.elastic.clients.elasticsearch.core.BulkResponse;
import co.elastic.clients.elasticsearch.core.bulk.BulkOperation;
import co.elastic.clients.elasticsearch.core.bulk.BulkResponseItem;
import co.elastic.clients.util.BinaryData;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends documents until each is stored once or permanently rejected. If the server is down, busy or
 * misconfigured, it retries with backoff until the thread is interrupted.
 *
 * <p>Used by one thread at a time.
 */
record BulkSender(
    ElasticsearchAddress server,
    ElasticsearchConnection connection,
    DuplicateFilter known,
    DeliveryTracker counts,
    DeadLetterFile refusals,
    Pause pause) {
  private static final Logger LOG = LoggerFactory.getLogger(BulkSender.class);
  private static final int CONFLICT = 409;
  private static final int TOO_LARGE = 413;

  /** Waits between attempts. */
  interface Pause {
    /** Waits for the next backoff delay. */
    void await(Backoff backoff) throws InterruptedException;
  }

  /**
   * Sends documents.
   *
   * @throws InterruptedException if the thread is interrupted; some documents may already be stored
   */
  void send(List<Document> documents) throws InterruptedException {
    Backoff backoff = new Backoff();
    List<Document> left = documents;
    while (!left.isEmpty()) {
      left = attempt(left);
      if (!left.isEmpty()) {
        pause.await(backoff);
      }
    }
    trouble("");
  }

  /** Makes one attempt and returns the documents to retry. */
  private List<Document> attempt(List<Document> documents) throws InterruptedException {
    List<Document> left = documents;
    try {
      connection.requireTemplates(counts::unchecked);
      left = known.without(documents);
      counts.known(documents.size() - left.size());
      return left.isEmpty() ? List.of() : sort(left, bulk(left));
    } catch (IOException | RuntimeException e) {
      if (Thread.interrupted()) {
        throw new InterruptedException("interrupted while waiting for " + server);
      }
      int status = RequestError.of(e).status();
      if (status == TOO_LARGE) {
        return halve(left, ErrorExplainer.of(server, e));
      }
      checkAfter(status);
      trouble(ErrorExplainer.of(server, e));
    }
    return left;
  }

  /** Enables duplicate checks, unless a 4xx status proves that nothing was stored. */
  private void checkAfter(int status) {
    if (status < 400 || status >= 500) {
      known.ask();
    }
  }

  private BulkResponse bulk(List<Document> documents) throws IOException {
    List<BulkOperation> operations = new ArrayList<>();
    for (Document document : documents) {
      BinaryData body = BinaryData.of(document.bytes(), "application/json");
      operations.add(
          BulkOperation.of(
              operation ->
                  operation.create(
                      create -> create.index(document.stream()).id(document.id()).document(body))));
    }
    // Older clients have no method for this parameter.
    return connection
        .client()
        .withTransportOptions(options -> options.setParameter("require_data_stream", "true"))
        .bulk(request -> request.operations(operations));
  }

  private List<Document> sort(List<Document> documents, BulkResponse response) {
    List<Document> again = new ArrayList<>();
    List<BulkResponseItem> items = response.items();
    if (items.size() != documents.size()) {
      known.ask();
      trouble(
          "%s returned results for only %s of %s documents"
              .formatted(server, items.size(), documents.size()));
      return documents;
    }
    String trouble = "";
    for (int i = 0; i < items.size(); i++) {
      BulkResponseItem item = items.get(i);
      if (item.status() < 300) {
        counts.created();
      } else if (item.status() == CONFLICT) {
        counts.known(1);
      } else {
        String reason = ErrorExplainer.of(server, item.status(), item.error());
        checkAfter(item.status());
        if (isPermanent(item.status())) {
          refuse(documents.get(i), reason);
        } else {
          again.add(documents.get(i));
          trouble = reason;
        }
      }
    }
    trouble(trouble);
    return again;
  }

  /** Tells whether a rejection is permanent. An invalid document is; other causes can be fixed. */
  private static boolean isPermanent(int status) {
    return status >= 400
        && status < 500
        && status != 401
        && status != 403
        && status != 404
        && status != 429;
  }

  private void refuse(Document document, String reason) {
    counts.refused(reason);
    refusals.keep(document, reason);
  }

  private List<Document> halve(List<Document> documents, String reason)
      throws InterruptedException {
    if (documents.size() == 1) {
      refuse(documents.get(0), reason);
    } else {
      send(documents.subList(0, documents.size() / 2));
      send(documents.subList(documents.size() / 2, documents.size()));
    }
    return List.of();
  }

  private void trouble(String text) {
    if (counts.trouble(text) && !text.isEmpty()) {
      LOG.warn("{}", text);
    }
  }
}
