package io.orcastrike.elasticsearch;

import io.orcastrike.result.Delivery;
import java.util.Locale;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the delivery of documents.
 *
 * <p>Safe for use by many threads.
 */
final class DeliveryTracker {
  private static final Logger LOG = LoggerFactory.getLogger(DeliveryTracker.class);

  private long created;
  private long known;
  private long refused;
  private String refusal = "";
  private String trouble = "";
  private boolean ended;
  private boolean isUnchecked;

  synchronized void created() {
    created++;
  }

  /** Counts documents that were already stored. */
  synchronized void known(long count) {
    known += count;
  }

  /** Counts a permanently rejected document. Only the first reason is reported. */
  synchronized void refused(String reason) {
    refused++;
    if (refusal.isEmpty()) {
      refusal = reason;
    }
  }

  /**
   * Records the error that blocks delivery; an empty text clears it.
   *
   * @return whether the text changed
   */
  synchronized boolean trouble(String text) {
    boolean changed = !text.equals(trouble);
    trouble = text;
    return changed;
  }

  /** Notes that the account may not check for the index templates, and warns of it once. */
  synchronized void unchecked() {
    if (!isUnchecked) {
      LOG.warn(
          "cannot check Elasticsearch for Orca's index templates (403): grant the cluster privilege"
              + " monitor. Without orca es setup, results get the wrong mapping and no retention");
    }
    isUnchecked = true;
  }

  /** Notes that there is nothing more to send. */
  synchronized void ended() {
    ended = true;
  }

  synchronized Delivery delivery(String sink) {
    StringBuilder text =
        new StringBuilder(String.format(Locale.ROOT, "%,d documents", created + known));
    if (known > 0) {
      text.append(String.format(Locale.ROOT, " (%,d already indexed)", known));
    }
    if (refused > 0) {
      text.append(String.format(Locale.ROOT, ", %,d rejected: %s", refused, refusal));
    }
    if (!trouble.isEmpty()) {
      text.append(", the rest pending: ").append(trouble);
    } else if (!ended) {
      text.append(", the rest pending");
    }
    if (isUnchecked) {
      text.append("; the index templates were not checked (403)");
    }
    return new Delivery(sink, ended && refused == 0, text.toString());
  }
}
