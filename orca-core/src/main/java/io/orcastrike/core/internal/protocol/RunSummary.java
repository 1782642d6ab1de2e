package io.orcastrike.core.internal.protocol;

import io.orcastrike.api.internal.Addresses;
import io.orcastrike.core.internal.text.TextClipper;
import io.orcastrike.core.loader.InlineAddress;
import java.util.HashMap;
import java.util.Map;

/**
 * What a run tells everyone who shares its swarm.
 *
 * <p>Immutable.
 *
 * @param test its Maven coordinates, its path, or the name of its class
 * @param quorum how many drones must join
 * @param waitedNanos since its first roll call
 */
public record RunSummary(
    String id, String test, Map<String, String> tags, int quorum, long waitedNanos) {
  private static final int MAX_TAGS = 10;
  private static final int MAX_TAG_LENGTH = 100;

  /** Copies the tags. */
  public RunSummary {
    tags = Map.copyOf(tags);
  }

  /** Describes a leader's run, without the passwords in URLs. */
  static RunSummary of(LeaderSettings role, long waitedNanos) {
    String address = role.invitation().test();
    String test = InlineAddress.parse(address).map(InlineAddress::name).orElse(address);
    Map<String, String> tags = new HashMap<>(role.tags());
    tags.replaceAll((name, value) -> Addresses.maskPasswords(value));
    return new RunSummary(
        role.run(), Addresses.maskPasswords(test), tags, role.invitation().min(), waitedNanos);
  }

  /** Returns a copy that is safe to show, and so short that all of a drone's fit in a message. */
  RunSummary printable() {
    Map<String, String> shown = new HashMap<>();
    tags.entrySet().stream()
        .sorted(Map.Entry.comparingByKey())
        .limit(MAX_TAGS)
        .forEach(tag -> shown.put(clipped(tag.getKey()), clipped(tag.getValue())));
    return new RunSummary(
        Message.Status.printable(id),
        Message.Status.printable(test),
        shown,
        quorum,
        Math.clamp(waitedNanos, 0, Message.Status.MAX_NANOS));
  }

  private static String clipped(String text) {
    return Message.Status.printable(TextClipper.text(text, MAX_TAG_LENGTH));
  }
}
