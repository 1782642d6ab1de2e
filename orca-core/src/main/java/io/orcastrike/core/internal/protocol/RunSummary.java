package io.orcastrike.core.internal.protocol;

import io.orcastrike.api.internal.Addresses;
import io.orcastrike.core.loader.InlineAddress;

/**
 * What a run tells everyone who shares its swarm.
 *
 * <p>Immutable.
 *
 * @param test its Maven coordinates, its path, or the name of its class
 * @param owner the value of its tag {@code owner}, or empty
 * @param quorum how many drones must join
 * @param waitedNanos since its first roll call
 */
public record RunSummary(String id, String test, String owner, int quorum, long waitedNanos) {
  /** Makes its values short, and safe to show. */
  public RunSummary {
    id = Message.Status.printable(id);
    test = Message.Status.printable(test);
    owner = Message.Status.printable(owner);
    waitedNanos = Math.clamp(waitedNanos, 0, Message.Status.MAX_NANOS);
  }

  /** Describes a leader's run, without a password in the address of its test. */
  static RunSummary of(LeaderSettings settings, long waitedNanos) {
    String address = settings.invitation().test();
    String test = InlineAddress.parse(address).map(InlineAddress::name).orElse(address);
    return new RunSummary(
        settings.run(),
        Addresses.maskPasswords(test),
        settings.owner().orElse(""),
        settings.invitation().min(),
        waitedNanos);
  }
}
