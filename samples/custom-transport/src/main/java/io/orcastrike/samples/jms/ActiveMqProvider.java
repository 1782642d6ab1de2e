package io.orcastrike.samples.jms;

import io.orcastrike.spi.PluginSettings;
import io.orcastrike.spi.Transport;
import io.orcastrike.spi.TransportProvider;
import java.io.IOException;
import java.util.Set;
import org.apache.activemq.ActiveMQConnectionFactory;

/**
 * Provides the transport for an ActiveMQ at {@code jms://host:port}. The login comes from the
 * settings {@code jms-user} and {@code jms-password}.
 */
public final class ActiveMqProvider implements TransportProvider {
  private static final int TIMEOUT_MILLIS = 5_000;

  /** Called by {@link java.util.ServiceLoader}. */
  public ActiveMqProvider() {}

  @Override
  public Set<String> schemes() {
    return Set.of("jms");
  }

  @Override
  public Transport connect(String address, PluginSettings settings) throws IOException {
    if (!address.matches("jms://[^@/?#]+:\\d+")) {
      throw new IllegalArgumentException(
          "expected jms://HOST:PORT, with the login in %s and %s"
              .formatted(settings.origin("jms-user"), settings.origin("jms-password")));
    }
    String url =
        "tcp:%s?connectionTimeout=%s&soWriteTimeout=%s"
            .formatted(address.substring("jms:".length()), TIMEOUT_MILLIS, TIMEOUT_MILLIS);
    ActiveMQConnectionFactory broker = new ActiveMQConnectionFactory(url);
    broker.setConnectResponseTimeout(TIMEOUT_MILLIS);
    broker.setWatchTopicAdvisories(false);
    settings.text("jms-user").ifPresent(broker::setUserName);
    settings.secret("jms-password").ifPresent(broker::setPassword);
    return JmsTransport.connect(broker);
  }
}
