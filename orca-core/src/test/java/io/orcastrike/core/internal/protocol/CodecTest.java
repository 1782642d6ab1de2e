package io.orcastrike.core.internal.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import io.orcastrike.core.internal.metrics.MetricsSnapshot;
import io.orcastrike.shaded.jackson.databind.JsonNode;
import io.orcastrike.shaded.jackson.databind.ObjectMapper;
import io.orcastrike.shaded.jackson.databind.node.ArrayNode;
import io.orcastrike.shaded.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class CodecTest {
  private static final Header HEADER = Messages.HEADER;

  /** Of all fields, only these may be null. */
  private static final Set<String> MAY_BE_NULL =
      Set.of(
          "/message/go",
          "/message/holder",
          "/message/droneVersion",
          "/message/snapshot",
          "/message/last",
          "/message/last/held",
          "/message/overrides/thresholds/0/subject",
          "/message/overrides/thresholds/0/during",
          "/message/overrides/thresholds/0/anomaly",
          "/message/overrides/thresholds/0/percent",
          "/message/overrides/thresholds/0/scenario",
          "/message/overrides/thresholds/0/until",
          "/message/overrides/thresholds/0/rate",
          "/message/overrides/thresholds/0/over");

  private final ObjectMapper json = new ObjectMapper();

  @Test
  void roundTripsEveryMessageType() throws CodecException {
    Set<Class<?>> seen = new HashSet<>();
    for (Message message : Messages.all()) {
      Envelope envelope = new Envelope(HEADER, message);
      assertThat(Codec.decode(Codec.encode(envelope))).isEqualTo(envelope);
      seen.add(message.getClass());
    }
    assertThat(seen).containsExactlyInAnyOrder(Message.class.getPermittedSubclasses());
  }

  @Test
  void roundTripsEveryJournalEntry() throws CodecException {
    Set<Class<?>> seen = new HashSet<>();
    for (JournalEntry entry : Messages.entries()) {
      assertThat(Codec.decodeEntry(Codec.encode(entry))).isEqualTo(entry);
      seen.add(entry.getClass());
    }
    assertThat(seen).containsExactlyInAnyOrder(JournalEntry.class.getPermittedSubclasses());
  }

  @Test
  void roundTripsDistributionsExactly() throws CodecException {
    MetricsSnapshot snapshot = Slices.large(1, 5);
    Message.Batch batch = new Message.Batch(1, 1, snapshot, true, null);
    Envelope back = Codec.decode(Codec.encode(new Envelope(HEADER, batch)));
    MetricsSnapshot read = ((Message.Batch) back.message()).snapshot();
    assertThat(read).isEqualTo(snapshot);
    assertThat(Slices.sums(read)).isEqualTo(Slices.sums(snapshot));
  }

  @Test
  void ignoresUnknownFields() throws Exception {
    for (Message message : Messages.all()) {
      Envelope envelope = new Envelope(HEADER, message);
      JsonNode tree = json.readTree(Codec.encode(envelope));
      addFields(tree);
      assertThat(Codec.decode(json.writeValueAsBytes(tree))).isEqualTo(envelope);
    }
  }

  /** To every object except those whose fields are an author's names. */
  private static void addFields(JsonNode node) {
    for (JsonNode child : node) {
      addFields(child);
    }
    boolean isMap =
        node.has("TLS")
            || node.has("200")
            || node.has("scale")
            || (node.isObject()
                && node.elements().hasNext()
                && !node.elements().next().isContainerNode()
                && (node.has("url") || node.has("") || node.has("shoppers") || node.has("result")));
    if (node instanceof ObjectNode object && !isMap && !object.isEmpty()) {
      object.putObject("addedLater").putArray("deep").addArray().add(1);
    }
  }

  @Test
  void rejectsMissingOrNullFields() throws Exception {
    for (Message message : Messages.all()) {
      byte[] bytes = Codec.encode(new Envelope(HEADER, message));
      List<String> pointers = new ArrayList<>();
      collect("", json.readTree(bytes), pointers);
      for (String pointer : pointers) {
        boolean isQuery = message instanceof Message.RollCall && pointer.equals("/message/run");
        if (!MAY_BE_NULL.contains(pointer) && !isQuery) {
          JsonNode tree = json.readTree(bytes);
          parent(tree, pointer).putNull(name(pointer));
          assertRefused(tree, pointer + " null in " + message.getClass());
          tree = json.readTree(bytes);
          parent(tree, pointer).remove(name(pointer));
          assertRefused(tree, pointer + " missing in " + message.getClass());
        }
      }
    }
  }

  /** The protocol's version may change while the journal's format stays the same. */
  @Test
  void readsJournalledMessagesOfAnotherProtocol() throws CodecException {
    JournalEntry entry =
        new JournalEntry.LoggedMessage(
            new Envelope(HEADER.withVersion(999), new Message.Lost(new Loss(0, 1))));

    assertThat(Codec.decodeEntry(Codec.encode(entry))).isEqualTo(entry);
  }

  private void assertRefused(JsonNode tree, String what) throws IOException {
    byte[] bytes = json.writeValueAsBytes(tree);
    assertThatExceptionOfType(CodecException.class).as(what).isThrownBy(() -> Codec.decode(bytes));
  }

  private static void collect(String path, JsonNode node, List<String> pointers) {
    node.properties()
        .forEach(
            field -> {
              boolean isMap =
                  Set.of(
                              "parameters",
                              "tags",
                              "settings",
                              "values",
                              "rowCounts",
                              "notReached",
                              "endless",
                              "stoppedMicros",
                              "setup",
                              "results")
                          .contains(field.getKey())
                      && field.getValue().isObject();
              String pointer = path + "/" + field.getKey();
              pointers.add(pointer);
              if (!isMap) {
                collect(pointer, field.getValue(), pointers);
              }
            });
    if (node instanceof ArrayNode array && !array.isEmpty()) {
      collect(path + "/0", array.get(0), pointers);
    }
  }

  private static ObjectNode parent(JsonNode tree, String pointer) {
    return (ObjectNode) tree.at(pointer.substring(0, pointer.lastIndexOf('/')));
  }

  private static String name(String pointer) {
    return pointer.substring(pointer.lastIndexOf('/') + 1);
  }

  @Test
  void rejectsUnknownTypes() {
    String text =
        new String(
            Codec.encode(new Envelope(HEADER, new Message.Confirm(1))), StandardCharsets.UTF_8);
    for (String type : List.of("unheard-of", "", "java.lang.String", "Confirm")) {
      byte[] bytes =
          text.replace("\"confirm\"", "\"" + type + "\"").getBytes(StandardCharsets.UTF_8);
      assertThatThrownBy(() -> Codec.decode(bytes)).isInstanceOf(CodecException.class);
    }
  }

  @Test
  void rejectsOtherVersionsWhateverTheirBody() {
    Header later = HEADER.withVersion(999);
    String text =
        new String(
            Codec.encode(new Envelope(later, new Message.Confirm(1))), StandardCharsets.UTF_8);
    for (String message : List.of(text, text.replace("confirm", "new"), text.replace("t0", "t1"))) {
      assertThatExceptionOfType(VersionException.class)
          .isThrownBy(() -> Codec.decode(message.getBytes(StandardCharsets.UTF_8)))
          .withMessageContaining("version: expected %s, was 999", Header.VERSION)
          .satisfies(e -> assertThat(e.from()).contains(later));
    }
  }

  /** They become parts of channels' names. */
  @Test
  void rejectsIdsWithInvalidCharacters() {
    for (String id : List.of("me\nTEXT", "a:b", "\u0661", "x".repeat(65))) {
      byte[] bytes = Codec.encode(new Envelope(HEADER.withSender(id), new Message.Confirm(1)));
      assertThatThrownBy(() -> Codec.decode(bytes))
          .isInstanceOf(CodecException.class)
          .hasMessageContaining("ids must be");
    }
  }

  @Test
  void readsJournalEntriesAboveTransportLimit() throws Exception {
    Envelope refusal =
        new Envelope(
            HEADER, new Message.Refuse("a", "x".repeat(Codec.MAX_BYTES), RefusalKind.OTHER));

    assertThat(Codec.decodeEntry(Codec.encode(new JournalEntry.LoggedMessage(refusal))))
        .isEqualTo(new JournalEntry.LoggedMessage(refusal));
    assertThatThrownBy(() -> Codec.decode(Codec.encode(refusal)))
        .isInstanceOf(CodecException.class);
  }

  @Test
  void rejectsOversizedInputWithoutParsing() {
    byte[] bytes = new byte[Codec.MAX_BYTES + 1];
    Arrays.fill(bytes, (byte) '[');
    assertThatThrownBy(() -> Codec.decode(bytes))
        .isInstanceOf(CodecException.class)
        .hasMessageContaining("262,145");
  }

  @Test
  void rejectsTruncatedMessages() {
    for (Message message : Messages.all()) {
      byte[] bytes = Codec.encode(new Envelope(HEADER, message));
      for (int length = 0; length < bytes.length; length += 3) {
        byte[] cut = Arrays.copyOf(bytes, length);
        assertThatThrownBy(() -> Codec.decode(cut)).isInstanceOf(CodecException.class);
      }
    }
  }

  @Test
  void rejectsTrailingData() {
    byte[] bytes = Codec.encode(new Envelope(HEADER, new Message.Confirm(1)));
    byte[] twice = Arrays.copyOf(bytes, 2 * bytes.length);
    System.arraycopy(bytes, 0, twice, bytes.length, bytes.length);
    assertThatThrownBy(() -> Codec.decode(twice)).isInstanceOf(CodecException.class);
  }

  @Test
  void rejectsExcessiveNesting() {
    for (String text : List.of("[", "{\"a\":", "{\"message\":{\"x\":[")) {
      byte[] bytes = text.repeat(20_000).getBytes(StandardCharsets.UTF_8);
      assertThatThrownBy(() -> Codec.decode(bytes)).isInstanceOf(CodecException.class);
    }
  }

  @Test
  void handlesFlippedBitsWithoutUnexpectedExceptions() {
    SplittableRandom random = new SplittableRandom(1);
    List<byte[]> originals =
        Messages.all().stream()
            .map(message -> Codec.encode(new Envelope(HEADER, message)))
            .toList();
    int refused = 0;
    for (int round = 0; round < 6_000; round++) {
      byte[] bytes = originals.get(random.nextInt(originals.size())).clone();
      int changes = 1 + random.nextInt(3);
      for (int i = 0; i < changes; i++) {
        switch (random.nextInt(3)) {
          case 0 -> bytes[random.nextInt(bytes.length)] ^= (byte) (1 << random.nextInt(8));
          case 1 ->
              bytes[random.nextInt(bytes.length)] =
                  (byte) "0{}[],:\"-9enull".charAt(random.nextInt(15));
          default -> {
            int from = random.nextInt(bytes.length);
            int length = random.nextInt(Math.min(9, bytes.length - from));
            System.arraycopy(bytes, from, bytes, random.nextInt(bytes.length - length), length);
          }
        }
      }
      refused += refuses(bytes) ? 1 : 0;
    }
    assertThat(refused)
        .as("neither nearly none nor all; maps are written in any order")
        .isBetween(500, 5_900);
  }

  private boolean refuses(byte[] bytes) {
    try {
      Codec.decode(bytes);
      return false;
    } catch (CodecException _) {
      return true;
    }
  }

  @Test
  void handlesRandomBytesWithoutUnexpectedExceptions() {
    SplittableRandom random = new SplittableRandom(2);
    for (int round = 0; round < 2_000; round++) {
      byte[] bytes = new byte[random.nextInt(300)];
      random.nextBytes(bytes);
      assertThat(refuses(bytes)).isTrue();
    }
  }

  /** A distribution of 40 bytes that makes the histogram library take 442 KB. */
  @Test
  void decodesManySmallDistributionsInBoundedMemory() {
    String one = Base64.getEncoder().encodeToString(Slices.micros(Long.MAX_VALUE / 2).encoded());
    String series =
        "{\"key\":{\"workload\":\"\",\"scenario\":\"\",\"step\":\"\",\"outcome\":\"SUCCEEDED\","
            + "\"warmUp\":false},\"response\":\"\",\"service\":\"%s\",\"pausedMicros\":0}"
                .formatted(one);
    String snapshot =
        new String(
            Codec.encode(
                new Envelope(HEADER, new Message.Batch(1, 1, Slices.of(0, 1), true, null))),
            StandardCharsets.UTF_8);
    int from = snapshot.indexOf("\"series\":[") + "\"series\":[".length();
    int many = (Codec.MAX_BYTES - snapshot.length()) / (series.length() + 1);
    String text =
        snapshot.substring(0, from) + (series + ",").repeat(many) + snapshot.substring(from);
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    assertThat(bytes.length).isBetween(Codec.MAX_BYTES / 2, Codec.MAX_BYTES);
    long before = allocated();
    refuses(bytes);
    assertThat(allocated() - before).isLessThan(200L << 20);
  }

  private static long allocated() {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    return threads.getCurrentThreadAllocatedBytes();
  }
}
