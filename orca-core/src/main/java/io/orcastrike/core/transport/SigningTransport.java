package io.orcastrike.core.transport;

import io.orcastrike.api.Experimental;
import io.orcastrike.core.internal.protocol.Channels;
import io.orcastrike.spi.Transport;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.util.List;

/**
 * A leader's transport that signs everything it sends. Messages on the drones' channels pass
 * through unchanged. Other channels accept only messages signed with the leader's own key.
 *
 * <p>Safe for use by many threads.
 */
@Experimental
public final class SigningTransport implements Transport {
  private final Transport transport;
  private final PrivateKey key;

  /**
   * Wraps a transport. Closing the wrapper closes it too.
   *
   * @param key an Ed25519 key
   */
  public SigningTransport(Transport transport, PrivateKey key) {
    this.transport = transport;
    this.key = key;
  }

  @Override
  public void publish(String channel, byte[] message) throws IOException {
    try {
      transport.publish(channel, SignedMessage.sign(key, channel, message).encoded());
    } catch (GeneralSecurityException e) {
      throw new IOException("cannot sign the message with the given key", e);
    }
  }

  @Override
  public Subscription subscribe(String... channels) throws IOException {
    return new VerifyingSubscription(
        transport.subscribe(channels),
        List.of(channels),
        seal -> seal.isBy(key),
        Channels::isOfDrones);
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
