package io.orcastrike.elasticsearch.internal.plugin;

import io.orcastrike.api.internal.Addresses;
import io.orcastrike.elasticsearch.ElasticsearchAddress;
import io.orcastrike.elasticsearch.ElasticsearchSink;
import io.orcastrike.spi.PluginSettings;
import io.orcastrike.spi.ResultSink;
import io.orcastrike.spi.SinkProvider;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Provides the sink for {@code elasticsearch:} followed by an {@link ElasticsearchAddress}. It
 * reads the settings of {@link ElasticsearchAddress#with}, and {@code es-namespace}.
 */
public final class ElasticsearchSinkProvider implements SinkProvider {
  private static final String SCHEME = "elasticsearch";
  private static final String NAMESPACE = "es-namespace";

  /**
   * Hosts with ports are no secret, even if their scheme is mistyped. Without one, {@code
   * name:12345} may be a login.
   */
  private static final Pattern ONLY_SERVERS =
      Pattern.compile(SCHEME + ":(?:(?:\\w*:?/+[\\w.-]+|localhost):\\d{1,5}\\b[/,; ]*)++");

  /** Called by {@link java.util.ServiceLoader}. */
  public ElasticsearchSinkProvider() {}

  @Override
  public Set<String> schemes() {
    return Set.of(SCHEME);
  }

  @Override
  public String shown(String address) {
    if (!ONLY_SERVERS.matcher(address).matches()) {
      server(address); // rejects an invalid address, which is then masked
    }
    return Addresses.shown(address); // with the whole cloud ID, so that a run can be repeated
  }

  @Override
  public ResultSink create(String address, PluginSettings settings) {
    ElasticsearchSink.Builder sink = ElasticsearchSink.to(server(address).with(settings));
    try {
      settings.text(NAMESPACE).ifPresent(sink::namespace);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(settings.origin(NAMESPACE) + ": " + e.getMessage(), e);
    }
    settings.runFolder().ifPresent(sink::folder);
    return sink.build();
  }

  private static ElasticsearchAddress server(String address) {
    return ElasticsearchAddress.at(address.substring(SCHEME.length() + 1));
  }
}
