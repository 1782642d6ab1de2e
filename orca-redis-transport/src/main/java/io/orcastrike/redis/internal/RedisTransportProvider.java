package io.orcastrike.redis.internal;

import io.orcastrike.redis.RedisAddress;
import io.orcastrike.redis.RedisTransport;
import io.orcastrike.spi.PluginSettings;
import io.orcastrike.spi.Transport;
import io.orcastrike.spi.TransportProvider;
import java.io.IOException;
import java.util.Set;

/**
 * Provides the transport for every form of {@link RedisAddress}. It reads the settings of {@link
 * RedisAddress#with}.
 */
public final class RedisTransportProvider implements TransportProvider {
  /** Called by {@link java.util.ServiceLoader}. */
  public RedisTransportProvider() {}

  @Override
  public Set<String> schemes() {
    return Set.of(
        "redis",
        "rediss",
        "redis+srv",
        "rediss+srv",
        "redis-sentinel",
        "rediss-sentinel",
        "redis-cluster",
        "rediss-cluster");
  }

  @Override
  public String shown(String address) {
    return RedisAddress.of(address).toString();
  }

  @Override
  public Transport connect(String address, PluginSettings settings) throws IOException {
    return RedisTransport.connect(RedisAddress.of(address).with(settings));
  }
}
