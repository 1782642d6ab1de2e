package io.orcastrike.elasticsearch;

import co.elastic.clients.elasticsearch.ElasticsearchClient;
import co.elastic.clients.elasticsearch._types.ElasticsearchException;
import co.elastic.clients.json.jackson.JacksonJsonpMapper;
import co.elastic.clients.transport.rest_client.RestClientTransport;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.orcastrike.elasticsearch.internal.TrustedCertificates;
import java.io.IOException;
import java.net.URI;
import java.util.concurrent.ThreadFactory;
import javax.net.ssl.SSLContext;
import org.apache.http.Header;
import org.apache.http.HttpHost;
import org.apache.http.HttpResponseInterceptor;
import org.apache.http.impl.nio.client.HttpAsyncClientBuilder;
import org.apache.http.impl.nio.reactor.IOReactorConfig;
import org.apache.http.message.BasicHeader;
import org.apache.http.util.EntityUtils;
import org.elasticsearch.client.Request;
import org.elasticsearch.client.Response;
import org.elasticsearch.client.RestClient;
import org.elasticsearch.client.RestClientBuilder;
import org.jspecify.annotations.Nullable;

/** An Elasticsearch client with timeouts and one I/O thread. Used by one thread at a time. */
final class ElasticsearchConnection implements AutoCloseable {
  private static final int CONNECT_MILLIS = 5_000;
  private static final int ANSWER_MILLIS = 30_000;

  /** The pool size. Each new connection resolves the host and checks the certificate again. */
  private static final int MAX_CONNECTIONS = 2;

  private final ElasticsearchClient client;
  private final RestClientTransport transport;
  private boolean isChecked;

  private ElasticsearchConnection(RestClient rest) {
    this.transport = new RestClientTransport(rest, new JacksonJsonpMapper());
    this.client = new ElasticsearchClient(transport);
  }

  /**
   * Creates the client; nothing is sent yet.
   *
   * @throws IOException if the trusted certificates cannot be read
   */
  static ElasticsearchConnection to(ElasticsearchAddress server) throws IOException {
    SSLContext tls =
        server.trusted().isPresent() ? TrustedCertificates.only(server.trusted().get()) : null;
    RestClientBuilder builder = builder(server);
    if (server.authorization() != null) {
      builder.setDefaultHeaders(
          new Header[] {new BasicHeader("Authorization", server.authorization())});
    }
    return new ElasticsearchConnection(
        builder
            .setCompressionEnabled(true)
            .setRequestConfigCallback(
                config ->
                    config
                        .setConnectTimeout(CONNECT_MILLIS)
                        .setSocketTimeout(ANSWER_MILLIS)
                        .setConnectionRequestTimeout(ANSWER_MILLIS))
            .setHttpClientConfigCallback(
                http -> small(http, tls).addInterceptorLast(maskWarnings(server)))
            .build());
  }

  /** The client logs the Warning headers of each response. */
  private static HttpResponseInterceptor maskWarnings(ElasticsearchAddress server) {
    return (response, _) -> {
      for (Header warning : response.getHeaders("Warning")) {
        response.removeHeader(warning);
        response.addHeader("Warning", server.mask().apply(warning.getValue()));
      }
    };
  }

  private static RestClientBuilder builder(ElasticsearchAddress server) throws IOException {
    try {
      return server.cloudId().isEmpty()
          ? RestClient.builder(
                  server.nodes().stream()
                      .map(ElasticsearchConnection::host)
                      .toArray(HttpHost[]::new))
              .setPathPrefix(prefix(server.nodes().get(0)))
          : RestClient.builder(server.cloudId());
    } catch (IllegalArgumentException | IllegalStateException e) {
      throw new IOException("invalid Elastic Cloud ID: \"%s\"".formatted(server), e);
    }
  }

  static HttpHost host(URI node) {
    return new HttpHost(node.getHost(), node.getPort(), node.getScheme());
  }

  private static String prefix(URI node) {
    String path = node.getPath();
    return path == null || path.isEmpty() ? "/" : path;
  }

  private static HttpAsyncClientBuilder small(
      HttpAsyncClientBuilder http, @Nullable SSLContext tls) {
    ThreadFactory daemons =
        work -> Thread.ofPlatform().daemon().name("orca-elasticsearch").unstarted(work);
    if (tls != null) {
      http.setSSLContext(tls);
    }
    // The cache deserializes an object for each request, which an application's filter may reject.
    // It is not needed, because the credentials are in a default header.
    http.disableAuthCaching();
    return http.setMaxConnTotal(MAX_CONNECTIONS)
        .setMaxConnPerRoute(MAX_CONNECTIONS)
        .setThreadFactory(daemons)
        .setDefaultIOReactorConfig(
            IOReactorConfig.custom().setIoThreadCount(1).setSoKeepAlive(true).build());
  }

  ElasticsearchClient client() {
    return client;
  }

  /**
   * Sends a request of the setup, for which the oldest and the newest client have no method in
   * common. Returns a missing node if the server has no such resource (404) or API (410).
   */
  JsonNode get(String path) throws IOException {
    Request request = new Request("GET", path);
    request.addParameter("ignore", "404,410");
    Response response = transport.restClient().performRequest(request);
    if (response.getStatusLine().getStatusCode() >= 400) {
      return MissingNode.getInstance();
    }
    if (response.getHeader("X-Elastic-Product") == null) {
      throw new SetupException(
          "%s does not appear to be Elasticsearch: check the address"
              .formatted(response.getHost()));
    }
    return new ObjectMapper().readTree(EntityUtils.toByteArray(response.getEntity()));
  }

  /** Like {@link #get}, for a request with a body. */
  void put(String path, JsonNode body) throws IOException {
    Request request = new Request("PUT", path);
    request.setJsonEntity(body.toString());
    transport.restClient().performRequest(request);
  }

  /**
   * Checks for the index templates, so that nothing is stored with wrong mappings, unless an
   * earlier check succeeded.
   *
   * @param forbidden runs if the account may not read templates, which then are assumed to exist
   * @throws IOException if the templates are missing, or the server does not answer
   */
  void requireTemplates(Runnable forbidden) throws IOException {
    try {
      if (!isChecked) {
        // This template is installed last.
        client.indices().getIndexTemplate(request -> request.name(IndexTemplates.METRICS));
      }
    } catch (ElasticsearchException e) {
      if (e.status() == 404) {
        throw new MissingTemplatesException();
      }
      if (e.status() != 403) {
        throw e;
      }
      forbidden.run();
    }
    isChecked = true;
  }

  @Override
  public void close() throws IOException {
    transport.close();
  }
}
