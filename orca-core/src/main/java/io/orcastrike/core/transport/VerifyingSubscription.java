package io.orcastrike.core.transport;

import io.orcastrike.spi.Transport;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A subscription that accepts messages with a trusted signature for one of its channels. Unsigned
 * messages pass only if one of the channels allows them. To the caller, a rejected message looks
 * like a timeout.
 */
final class VerifyingSubscription implements Transport.Subscription {
  private static final Logger LOG = LoggerFactory.getLogger(VerifyingSubscription.class);

  private final Transport.Subscription subscription;
  private final Set<String> channels = ConcurrentHashMap.newKeySet();
  private final Predicate<SignedMessage> trusted;
  private final Predicate<String> takesUnsigned;

  /**
   * Wraps a subscription. Closing the wrapper closes it too.
   *
   * @param takesUnsigned whether a channel allows unsigned messages
   */
  VerifyingSubscription(
      Transport.Subscription subscription,
      List<String> channels,
      Predicate<SignedMessage> trusted,
      Predicate<String> takesUnsigned) {
    this.subscription = subscription;
    this.channels.addAll(channels);
    this.trusted = trusted;
    this.takesUnsigned = takesUnsigned;
  }

  @Override
  public Optional<byte[]> next(Duration timeout) throws InterruptedException {
    return subscription.next(timeout).flatMap(this::verified);
  }

  private Optional<byte[]> verified(byte[] bytes) {
    Optional<SignedMessage> seal = SignedMessage.decode(bytes);
    if (seal.isEmpty() && channels.stream().anyMatch(takesUnsigned)) {
      return Optional.of(bytes);
    }
    Optional<SignedMessage> valid =
        seal.filter(each -> channels.contains(each.channel())).filter(trusted);
    if (valid.isEmpty()) {
      LOG.debug("a message of {} bytes is not signed by a trusted leader", bytes.length);
    }
    return valid.map(SignedMessage::message);
  }

  @Override
  public void add(String channel) throws IOException {
    channels.add(channel);
    subscription.add(channel);
  }

  @Override
  public void remove(String channel) {
    channels.remove(channel);
    subscription.remove(channel);
  }

  @Override
  public void close() {
    subscription.close();
  }
}
