package io.orcastrike.core.internal.protocol;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The leader's side of a {@link Download}: hands out the inline test and the rows in pieces.
 *
 * <p>A request is small and a piece is large, so a drone gets its next piece at once only if it has
 * the receipt of the previous one. The transport thus holds about one piece for each drone. Without
 * a receipt, as at the beginning or after a loss, a drone gets one piece in each roll call.
 *
 * <p>Used by one thread at a time.
 */
final class Attachments {
  /** Fits into {@link Codec#MAX_BYTES} in base64. */
  static final int PIECE_BYTES = 128 * 1024;

  /** For all drones in one roll call, since a hostile drone can pose as many. */
  static final int MAX_WITHOUT_RECEIPT = 100;

  /** A drone that has asked for one piece so many times is named as a reason for the wait. */
  private static final int STALLED_ATTEMPTS = 10;

  private final Map<String, byte[]> byDigest;
  private final Candidates candidates;
  private final LeaderEffects effects;
  private final Map<String, Sent> latest = new HashMap<>();
  private final Set<String> servedWithoutReceipt = new HashSet<>();
  private final Set<String> stalled = new TreeSet<>();

  /** The last piece that a drone was sent, and the number of the message that asked for it. */
  private record Sent(long request, long receipt, int attempts) {
    static final Sent NOTHING = new Sent(0, 0, 0);
  }

  Attachments(LeaderSettings role, Candidates candidates, LeaderEffects effects) {
    this.byDigest = role.attachments();
    this.candidates = candidates;
    this.effects = effects;
  }

  /** Answers a drone that has a place, and tells whether its download has made progress. */
  boolean serve(Header from, Message.Fetch fetch, ClockReading now) {
    String process = from.sender();
    Optional<String> name = candidates.nameInPlace(process);
    byte[] all = byDigest.get(fetch.digest());
    Sent last = latest.getOrDefault(process, Sent.NOTHING);
    if (name.isEmpty()
        || all == null
        || fetch.offset() < 0
        || fetch.offset() > all.length
        || from.number() <= last.request()) {
      return false;
    }
    boolean hasReceipt = last.attempts() > 0 && fetch.receipt() == last.receipt();
    if (hasReceipt
        || (servedWithoutReceipt.size() < MAX_WITHOUT_RECEIPT
            && servedWithoutReceipt.add(process))) {
      int attempts = hasReceipt ? 1 : last.attempts() + 1;
      if (attempts == STALLED_ATTEMPTS && stalled.size() < DroneRegistry.MAX_NAMED) {
        stalled.add(name.get());
      }
      latest.put(process, new Sent(from.number(), now.wall(), attempts));
      int length = Math.min(PIECE_BYTES, all.length - fetch.offset());
      ByteBuffer content = ByteBuffer.wrap(all).slice(fetch.offset(), length);
      effects.sendTo(
          process, new Message.Piece(fetch.digest(), all.length, fetch.offset(), content), now);
    }
    return hasReceipt;
  }

  /** Counts a roll call, and forgets the drones that have lost their place. */
  void countRollCall() {
    servedWithoutReceipt.clear();
    latest.keySet().removeIf(process -> candidates.nameInPlace(process).isEmpty());
  }

  /** Names the drones whose download has stalled, if any. */
  Optional<String> obstacle() {
    return stalled.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "the download of the test or its rows stalled on %s, although smaller messages arrived"
                .formatted(String.join(", ", stalled)));
  }
}
