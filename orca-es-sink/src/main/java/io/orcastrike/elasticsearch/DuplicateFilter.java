package io.orcastrike.elasticsearch;

import co.elastic.clients.elasticsearch._types.ElasticsearchException;
import co.elastic.clients.elasticsearch.core.SearchResponse;
import co.elastic.clients.elasticsearch.core.search.Hit;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Filters out documents that are already stored. A data stream rejects duplicates within one
 * backing index, but not after a rollover. So documents that may have been sent before are looked
 * up first.
 *
 * <p>Used by one thread at a time.
 */
final class DuplicateFilter {
  private static final Logger LOG = LoggerFactory.getLogger(DuplicateFilter.class);

  private final ElasticsearchConnection connection;
  private final DataStreams streams;
  private boolean asks;
  private boolean isForbidden;

  DuplicateFilter(ElasticsearchConnection connection, DataStreams streams) {
    this.connection = connection;
    this.streams = streams;
  }

  /** Enables the lookup, since documents may have been sent before. */
  void ask() {
    asks = true;
  }

  /**
   * Returns the documents that are not known to be stored.
   *
   * @throws IOException if the server does not answer
   * @throws ElasticsearchException if it cannot search all shards
   */
  List<Document> without(List<Document> documents) throws IOException {
    if (!asks || isForbidden) {
      return documents;
    }
    List<String> ids = documents.stream().map(Document::id).toList();
    try {
      SearchResponse<Void> found =
          connection
              .client()
              .search(
                  search ->
                      search
                          .index(streams.all())
                          .ignoreUnavailable(true)
                          .allowNoIndices(true)
                          .allowPartialSearchResults(false)
                          .size(ids.size())
                          .source(source -> source.fetch(false))
                          .query(query -> query.ids(of -> of.values(ids))),
                  Void.class);
      Set<String> there = found.hits().hits().stream().map(Hit::id).collect(Collectors.toSet());
      return documents.stream().filter(document -> !there.contains(document.id())).toList();
    } catch (ElasticsearchException e) {
      if (e.status() != 403) {
        throw e;
      }
      isForbidden = true;
      LOG.warn(
          "missing the read privilege: documents sent before a data stream rollover may be"
              + " duplicated");
      return documents;
    }
  }
}
