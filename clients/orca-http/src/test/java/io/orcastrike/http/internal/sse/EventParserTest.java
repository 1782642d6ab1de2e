package io.orcastrike.http.internal.sse;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The cases follow web-platform-tests' eventsource/format-*. Events are "type|data|id". */
class EventParserTest {
  @Test
  void joinsDataLines() throws IOException {
    parses("data:\n\ndata\ndata\n\ndata:test\n\n", "message||", "message|\n|", "message|test|");
  }

  @Test
  void skipsOnlyTheFirstByteOrderMark() throws IOException {
    parses("\uFEFFdata:1\n\n\uFEFFdata:2\n\ndata:3\n\n", "message|1|", "message|3|");
    parses("\uFEFF\uFEFFdata:1\n\ndata:2\n\n", "message|2|");
  }

  @Test
  void acceptsAllLineEndings() throws IOException {
    parses("data:test\r\ndata\ndata:test\r\n\r", "message|test\n\ntest|");
    parses("data:\ttest\rdata: \ndata:test\n\n", "message|\ttest\n\ntest|");
  }

  @Test
  void ignoresCommentsAndUnknownFields() throws IOException {
    parses(
        "data:1\r:\0\n:\r\ndata:2\n:x\rdata:3\n:data:fail\r:x\ndata:4\n\n", "message|1\n2\n3\n4|");
    parses(
        "data:\0\n"
            + "data:  2\r"
            + "Data:1\n"
            + "data\0:2\n"
            + "data:1\r"
            + "\0data:4\n"
            + "da-ta:3\r"
            + "data_5\n"
            + "data:3\r"
            + "data:\r\n"
            + " data:32\n"
            + "data:4\n\n",
        "message|\0\n 2\n1\n3\n\n4|");
  }

  @Test
  void resetsTheTypeAndKeepsTheId() throws IOException {
    parses(
        "event:a\nid:…\ndata:ok…\n\nevent:b\n\nid:x\0\ndata:2\n\nevent: \nid\ndata:3\n\n",
        "a|ok…|…",
        "message|2|…",
        "message|3|");
  }

  @Test
  void dropsAnIncompleteEventWithItsId() throws IOException {
    EventParser parser = parses("id:1\ndata:a\n\nid:2\n\nid:3\ndata:b\n", "message|a|1");
    assertThat(parser.lastId()).isEqualTo("2");
    assertThat(parser.isInEvent()).isTrue();
  }

  @Test
  void takesOnlyDigitsAsRetry() throws IOException {
    assertThat(parses("retry:03000\nretry:1000x\nretry\nretry:-1\n").retryMillis()).isEqualTo(3000);
  }

  @Test
  void limitsEachEventButNotTheStream() throws IOException {
    parses(": ping\n".repeat(100));
    for (String large : List.of("data:" + "x".repeat(200), "data\n".repeat(200))) {
      assertThatIOException().isThrownBy(() -> parses(large)).withMessageContaining("200 bytes");
    }
  }

  /** Parses in pieces of every size. */
  private static EventParser parses(String stream, String... expected) throws IOException {
    byte[] bytes = stream.getBytes(UTF_8);
    EventParser parser = null;
    for (int size = 1; size <= bytes.length; size++) {
      parser = new EventParser(200, "");
      List<String> events = new ArrayList<>();
      for (int at = 0; at < bytes.length; at += size) {
        byte[] piece = Arrays.copyOfRange(bytes, at, Math.min(at + size, bytes.length));
        parser.parse(
            piece, piece.length, (type, data, id) -> events.add(type + "|" + data + "|" + id));
      }
      assertThat(events).as("pieces of %s", size).containsExactly(expected);
    }
    return parser;
  }
}
