package io.orcastrike.importer.internal.read;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.http.internal.encoding.PercentEncoding;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FieldTest {
  /** The importer predicts what the client will send, without depending on it. */
  @Test
  void percentEncodesAsTheClientDoes() {
    String text = IntStream.range(0, 256).mapToObj(Character::toString).collect(joining()) + "🐋";
    StringBuilder sent = new StringBuilder();
    PercentEncoding.append(sent, text);

    assertThat(Field.percentEncode(text)).isEqualTo(sent.toString());
  }
}
