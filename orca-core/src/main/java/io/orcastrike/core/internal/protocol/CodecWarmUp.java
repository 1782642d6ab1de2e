package io.orcastrike.core.internal.protocol;

import io.orcastrike.core.config.DroneInfo;
import java.util.List;
import java.util.Map;

/**
 * Warms up the codec by encoding and decoding the messages exchanged before the load starts. Call
 * it on a separate thread while the process does other work.
 */
public final class CodecWarmUp {
  private CodecWarmUp() {}

  /** Runs the warm-up, which benefits all codecs in the process. */
  public static void run() {
    beginning().forEach(CodecWarmUp::roundTrip);
  }

  /** Writes and reads a message. */
  public static void roundTrip(Message message) {
    Header header = new Header(Header.VERSION, "", "", "", 0, 0);
    try {
      Codec.decode(Codec.encode(new Envelope(header, message)));
    } catch (CodecException e) {
      throw new IllegalStateException("cannot decode the warm-up message", e);
    }
  }

  private static List<Message> beginning() {
    return List.of(
        new Message.RollCall("", new RunSummary("", "", "", 1, 0)),
        new Message.Status("", "", DroneInfo.State.IDLE, "", "", 0, 0, false, 0),
        InvitationBuilder.builder()
            .rowsDigest("")
            .test("")
            .parameters(Map.of("", ""))
            .overrides(new EncodedOverrides(0, Map.of(), 0, 0, 0, 0, 0, List.of(), false))
            .min(1)
            .max(1)
            .build(),
        new Message.Join("", "", List.of(""), List.of("")),
        new Message.Acknowledgement(Message.Membership.WELCOME, "", 0, 0, 0),
        new Message.TeamFormed(List.of(new TeamMember("", "", "")), 0),
        new Message.Start(0, 1, 0),
        new Message.Confirm(0),
        new Message.LeaderHeartbeat(Message.Order.RUN, "", 0L, Map.of()));
  }
}
