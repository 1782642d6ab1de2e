package io.orcastrike.core.internal.protocol;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * The leader's side of an {@link AttachmentDownload}: hands out the inline test and the rows in
 * pieces.
 *
 * <p>Only a few pieces are on their way at a time, so that they neither fill the transport nor hold
 * up other messages. Further requests wait in their order. A piece is on its way until the drone
 * sends its receipt, or asks again after it has received a newer message. It may do so once between
 * two roll calls.
 *
 * <p>Used by one thread at a time.
 */
final class Attachments {
  /** Fits into {@link Codec#MAX_BYTES} in base64. */
  static final int PIECE_BYTES = 128 * 1024;

  /** How many pieces may be on their way, to all drones together. */
  static final int WINDOW = 16;

  /** After so many roll calls, a piece that got no response makes room for another. */
  private static final int MAX_ROLL_CALLS = 10;

  /** After one piece has been sent and lost so many times, the download has stalled. */
  private static final int MAX_ATTEMPTS = 30;

  private final Candidates candidates;
  private final LeaderEffects effects;
  private final Map<String, Transfer> transfers = new HashMap<>();
  private final SequencedMap<String, Message.Fetch> waiting = new LinkedHashMap<>();

  /** By process, the roll call in which a piece was sent that is still on its way. */
  private final Map<String, Long> onTheWay = new HashMap<>();

  private Map<String, byte[]> byDigest = Map.of();
  private long rollCalls;

  private static final class Transfer {
    /** The number of the drone's latest request. */
    private long request;

    /** The receipt of the latest piece. */
    private long receipt;

    /** How often a piece has been sent since the last receipt. */
    private int attempts;
  }

  Attachments(Candidates candidates, LeaderEffects effects) {
    this.candidates = candidates;
    this.effects = effects;
  }

  /** Sets what drones may fetch, by SHA-256. */
  void provide(Map<String, byte[]> all) {
    byDigest = all;
  }

  /** Takes the request of a drone that has a place, and tells whether it shows progress. */
  boolean serve(Header from, Message.Fetch fetch, ClockReading now) {
    String process = from.sender();
    Transfer transfer = transfers.computeIfAbsent(process, _ -> new Transfer());
    if (from.number() <= transfer.request) {
      return false;
    }
    transfer.request = from.number();
    boolean hasReceipt = transfer.attempts > 0 && fetch.receipt() == transfer.receipt;
    transfer.attempts = hasReceipt ? 0 : transfer.attempts;
    Long sentIn = onTheWay.get(process);
    if (hasReceipt || sentIn == null || (sentIn < rollCalls && fetch.heard() > transfer.receipt)) {
      onTheWay.remove(process);
      if (namesAPiece(fetch)) {
        waiting.put(process, fetch);
      } else {
        waiting.remove(process);
      }
      sendWaiting(now);
    }
    return hasReceipt;
  }

  /** Tells whether a drone's pieces are all lost, although smaller messages reach it. */
  boolean hasStalled(String process) {
    Transfer transfer = transfers.get(process);
    return transfer != null && transfer.attempts > MAX_ATTEMPTS;
  }

  private boolean namesAPiece(Message.Fetch fetch) {
    byte[] all = byDigest.get(fetch.digest());
    return all != null && fetch.offset() >= 0 && fetch.offset() <= all.length;
  }

  /** Counts a roll call, and forgets the drones that have lost their place. */
  void countRollCall(ClockReading now) {
    rollCalls++;
    transfers.keySet().removeIf(process -> !candidates.hasPlace(process));
    waiting.keySet().retainAll(transfers.keySet());
    onTheWay.keySet().retainAll(transfers.keySet());
    onTheWay.values().removeIf(sentIn -> rollCalls - sentIn > MAX_ROLL_CALLS);
    sendWaiting(now);
  }

  private void sendWaiting(ClockReading now) {
    while (onTheWay.size() < WINDOW && !waiting.isEmpty()) {
      Map.Entry<String, Message.Fetch> first = waiting.pollFirstEntry();
      send(first.getKey(), first.getValue(), now);
    }
  }

  private void send(String process, Message.Fetch fetch, ClockReading now) {
    Transfer transfer = Objects.requireNonNull(transfers.get(process));
    transfer.receipt = now.wall();
    transfer.attempts++;
    byte[] all = Objects.requireNonNull(byDigest.get(fetch.digest()));
    int length = Math.min(PIECE_BYTES, all.length - fetch.offset());
    onTheWay.put(process, rollCalls);
    ByteBuffer content = ByteBuffer.wrap(all).slice(fetch.offset(), length);
    effects.sendTo(
        process, new Message.Piece(fetch.digest(), all.length, fetch.offset(), content), now);
  }

  /** Says that drones are downloading, if they are. */
  Optional<String> obstacle() {
    return onTheWay.isEmpty()
        ? Optional.empty()
        : Optional.of("drones are downloading the test or its rows");
  }
}
