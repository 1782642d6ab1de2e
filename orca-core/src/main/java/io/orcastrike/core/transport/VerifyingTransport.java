package io.orcastrike.core.transport;

import io.orcastrike.api.Experimental;
import io.orcastrike.spi.Transport;
import java.io.IOException;
import java.security.PublicKey;
import java.util.List;

/**
 * A drone's transport that accepts only messages that a trusted leader signed for a subscribed
 * channel. Outgoing messages are not signed.
 *
 * <p>Safe for use by many threads.
 */
@Experimental
public final class VerifyingTransport implements Transport {
  private final Transport transport;
  private final List<PublicKey> trusted;

  /**
   * Wraps a transport. Closing the wrapper closes it too.
   *
   * @param trusted Ed25519 keys of leaders
   */
  public VerifyingTransport(Transport transport, List<PublicKey> trusted) {
    this.transport = transport;
    this.trusted = List.copyOf(trusted);
  }

  @Override
  public void publish(String channel, byte[] message) throws IOException {
    transport.publish(channel, message);
  }

  @Override
  public Subscription subscribe(String... channels) throws IOException {
    return new VerifyingSubscription(
        transport.subscribe(channels),
        List.of(channels),
        seal -> trusted.stream().anyMatch(seal::isOf),
        _ -> false);
  }

  @Override
  public boolean isConnected() {
    return transport.isConnected();
  }

  @Override
  public void close() {
    transport.close();
  }
}
