package io.orcastrike.core.internal.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.core.internal.bundle.Sha256;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Messages and journal entries change only together with {@link Header#VERSION}. */
class ProtocolVersionTest {
  /** The fingerprint of each version. Not a golden file, so that no tool can update it. */
  private static final Map<Integer, String> FINGERPRINTS =
      Map.ofEntries(
          entry(2, "3d2c9a1005bae5e2"),
          entry(3, "44768ac647d5dd2d"),
          entry(4, "0c93aca3a63165b2"),
          entry(5, "0e680bd3454025e6"),
          entry(6, "dea4a5ff793f3062"),
          entry(7, "95de46dd51651609"),
          entry(8, "45ebd64ffb40ed7f"),
          entry(9, "6b24aaa8b32d3a6a"),
          entry(10, "60a34db82285ca4f"),
          entry(11, "f335bc5d0dc5672e"),
          entry(12, "7beb5f693f4b150e"),
          entry(13, "752e9a372f1a3d24"),
          entry(14, "c523d21ff9bf4f46"),
          entry(15, "8fe3cc73351fc86b"),
          entry(16, "1e048fcfe1d3fdf4"),
          entry(17, "bc311aa913b7f465"),
          entry(18, "ca9896cb551086b8"),
          entry(19, "b67eb493b65e7c04"),
          entry(20, "aec70d5285bfa235"),
          entry(21, "e4f2b666d96451d3"),
          entry(22, "4db6b27efd8fd207"),
          entry(23, "665fc7476ff4de5a"),
          entry(24, "beeb592e44381671"),
          entry(25, "302c1bc62625eb17"),
          entry(26, "a63b3c2c3e07ce21"),
          entry(27, "027466c59cfa9d1c"),
          entry(28, "bb5abcd106f5259e"),
          entry(29, "1abd6a424623f4f7"));

  @Test
  void formatChangesOnlyWithVersion() throws Exception {
    String fingerprint = Sha256.hex(new WireFormat().describe().getBytes(UTF_8)).substring(0, 16);
    int next = FINGERPRINTS.keySet().stream().max(Integer::compare).orElseThrow() + 1;

    assertThat(FINGERPRINTS.get(Header.VERSION))
        .withFailMessage(
            "messages or journal entries have changed, so older drones and journals no longer fit:"
                + " set Header.VERSION to %s, and add entry(%s, \"%s\") to FINGERPRINTS in"
                + " ProtocolVersionTest",
            next, next, fingerprint)
        .isEqualTo(fingerprint);
  }

  /** With these, a drone tells a leader of any version why it does not join. */
  @Test
  void headerAndRefusalNeverChange() throws IOException {
    WireFormat format = new WireFormat();

    assertThat(format.shape(Header.class))
        .isEqualTo(
            "{leader: String, number: long, run: String, sender: String, sentAt: long,"
                + " version: int}");
    assertThat(format.shape(Message.Refuse.class))
        .isEqualTo(
            "refuse{kind: {OTHER, OVER_LIMITS, PREPARE_FAILED}, name: String, reason: String}");
  }

  @Test
  void describesNestedTypesAndConstants() throws IOException {
    assertThat(new WireFormat().shape(Envelope.class))
        .contains("PUT_OUT", "snapshot?: {", "last?: {", "inFlight: ", ": Distribution");
  }
}
