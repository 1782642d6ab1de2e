package io.orcastrike.elasticsearch;

import co.elastic.clients.elasticsearch._types.ElasticsearchException;
import java.io.IOException;

/**
 * Checks for the index templates before writing, so that nothing is stored with wrong mappings. If
 * the user may not read templates, they are assumed to exist.
 *
 * <p>Used by one thread at a time.
 */
final class TemplateCheck {
  private final ElasticsearchConnection connection;
  private boolean isReady;

  TemplateCheck(ElasticsearchConnection connection) {
    this.connection = connection;
  }

  /**
   * Checks the server once.
   *
   * @throws IOException if the templates are missing, or the server does not answer
   */
  static void check(ElasticsearchConnection connection) throws IOException {
    try {
      connection
          .client()
          .indices()
          .getIndexTemplate(request -> request.name(IndexTemplates.METRICS)); // installed last
    } catch (ElasticsearchException e) {
      if (e.status() == 404) {
        throw new MissingTemplatesException();
      }
      if (e.status() != 403) {
        throw e;
      }
    }
  }

  /**
   * Checks that the server is ready, unless an earlier check succeeded.
   *
   * @throws IOException if it is not
   */
  void require() throws IOException {
    if (!isReady) {
      check(connection);
      isReady = true;
    }
  }
}
