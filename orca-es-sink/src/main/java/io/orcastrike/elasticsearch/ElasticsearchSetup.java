package io.orcastrike.elasticsearch;

import co.elastic.clients.elasticsearch.ElasticsearchClient;
import co.elastic.clients.elasticsearch._types.ElasticsearchException;
import co.elastic.clients.elasticsearch._types.ErrorCause;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.orcastrike.api.Experimental;
import java.io.IOException;
import java.io.StringReader;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Installs the index templates that define the mappings and retention of results. Run it once, with
 * the cluster privilege {@code manage_index_templates}. It is safe to repeat.
 *
 * <p>Immutable.
 */
@Experimental
public final class ElasticsearchSetup {
  private static final Pattern RETENTION = Pattern.compile("[1-9]\\d{0,5}[dhms]");
  private static final Pattern NO_TYPE =
      Pattern.compile("(?:No handler for|mapper) type \\[(\\w+)]");
  private static final int MAX_CAUSES = 10;

  private final ElasticsearchAddress server;
  private final String retention;

  private ElasticsearchSetup(ElasticsearchAddress server, String retention) {
    this.server = server;
    this.retention = retention;
  }

  /**
   * The result of the setup. Other unsupported field types are replaced by the closest match.
   *
   * @param histograms whether the server supports histogram fields; if not, it stores the same
   *     documents but cannot compute percentiles from them
   */
  @Experimental
  public record Result(boolean histograms) {}

  /** Creates a setup with a retention of 90 days. */
  public static ElasticsearchSetup of(ElasticsearchAddress server) {
    return new ElasticsearchSetup(server, "90d");
  }

  /**
   * Returns a copy with a different retention.
   *
   * @param time such as 30d or 12h
   * @throws IllegalArgumentException if the format is invalid
   */
  public ElasticsearchSetup retention(String time) {
    if (!RETENTION.matcher(time).matches()) {
      throw new IllegalArgumentException(
          "retention must be a duration such as 30d or 12h, was \"%s\"".formatted(time));
    }
    return new ElasticsearchSetup(server, time);
  }

  /**
   * Installs the templates.
   *
   * @throws IOException on failure; the message gives the cause and a remedy
   */
  public Result install() throws IOException {
    try (ElasticsearchConnection connection = ElasticsearchConnection.to(server)) {
      Set<String> missing = new HashSet<>();
      while (true) {
        try {
          install(connection.client(), missing);
          return new Result(!missing.contains(Mapping.HISTOGRAM));
        } catch (ElasticsearchException e) {
          String type = missingType(e.error());
          if (!Mapping.hasSubstitute(type) || !missing.add(type)) {
            throw e;
          }
        }
      }
    } catch (IOException | RuntimeException e) {
      throw ErrorExplainer.exception(server, e);
    }
  }

  /**
   * Returns the field type that the server reports as unsupported, or an empty string for other
   * errors.
   */
  private static String missingType(ErrorCause error) {
    ErrorCause cause = error;
    for (int i = 0; i < MAX_CAUSES && cause != null; i++) {
      Matcher named = NO_TYPE.matcher(String.valueOf(cause.reason()));
      if (named.find()) {
        return named.group(1);
      }
      cause = cause.causedBy();
    }
    return "";
  }

  private void install(ElasticsearchClient client, Set<String> missing) throws IOException {
    for (Map.Entry<String, ObjectNode> template :
        new IndexTemplates(retention, missing).all().entrySet()) {
      StringReader body = new StringReader(template.getValue().toString());
      client.indices().putIndexTemplate(request -> request.name(template.getKey()).withJson(body));
    }
  }
}
