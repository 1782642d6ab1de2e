package io.orcastrike.samples.chat;

import io.orcastrike.spi.PluginSettings;
import io.orcastrike.spi.ResultSink;
import io.orcastrike.spi.SinkProvider;
import java.net.URI;
import java.util.Set;

/** Provides the sink for {@code chat:} followed by the URL of a webhook. */
public final class ChatProvider implements SinkProvider {
  /** Called by {@link java.util.ServiceLoader}. */
  public ChatProvider() {}

  @Override
  public Set<String> schemes() {
    return Set.of("chat");
  }

  @Override
  public ResultSink create(String address, PluginSettings settings) {
    URI webhook = URI.create(address.substring("chat:".length()));
    if (webhook.getHost() == null || !address.matches("chat:https?://.*")) {
      throw new IllegalArgumentException("expected chat:https://HOST/PATH");
    }
    return new ChatWebhook(webhook);
  }
}
