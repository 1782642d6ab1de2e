package io.orcastrike.elasticsearch;

import co.elastic.clients.elasticsearch._types.ElasticsearchException;
import co.elastic.clients.elasticsearch._types.ErrorCause;
import co.elastic.clients.elasticsearch._types.ErrorResponse;
import co.elastic.clients.transport.TransportException;
import java.io.IOException;
import java.io.InputStream;
import org.elasticsearch.client.Response;
import org.elasticsearch.client.ResponseException;
import org.jspecify.annotations.Nullable;

/**
 * The response to a failed request.
 *
 * @param status the HTTP status; 0 if there was no response
 * @param cause the error from Elasticsearch; null if there is none or another server responded
 */
record RequestError(int status, @Nullable ErrorCause cause) {

  /** Extracts the error from the client's exception, whose type depends on status and content. */
  static RequestError of(Exception thrown) {
    return switch (thrown) {
      case ElasticsearchException answer -> new RequestError(answer.status(), answer.error());
      case ResponseException answer -> of(answer.getResponse());
      case TransportException answer -> new RequestError(answer.statusCode(), null);
      default -> new RequestError(0, null);
    };
  }

  /** Parses a raw response, which the low-level client throws for 413, 429 and most 5xx. */
  private static RequestError of(Response response) {
    int status = response.getStatusLine().getStatusCode();
    if (response.getEntity() == null) {
      return new RequestError(status, null);
    }
    try (InputStream body = response.getEntity().getContent()) {
      return new RequestError(status, ErrorResponse.of(error -> error.withJson(body)).error());
    } catch (IOException | RuntimeException _) {
      return new RequestError(status, null); // e.g. a proxy's HTML page
    }
  }
}
