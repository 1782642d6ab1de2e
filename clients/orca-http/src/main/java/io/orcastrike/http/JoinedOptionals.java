package io.orcastrike.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.orcastrike.api.client.ClientIteration;
import io.orcastrike.http.internal.encoding.ValueText;
import io.orcastrike.http.internal.json.Json;
import io.orcastrike.http.internal.session.Session;
import java.net.URLDecoder;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Notes the optionals that an iteration receives, and refuses to send one that was joined to a
 * string. Any other text that looks like one is sent, such as Python's {@code Optional[str]}.
 *
 * @param iteration null outside the load, where nothing is noted or refused
 */
record JoinedOptionals(@Nullable ClientIteration iteration) {
  static final JoinedOptionals NONE = new JoinedOptionals(null);

  /** No encoding changes this word, so a text without it needs no closer look. */
  private static final String WORD = "Optional";

  static JoinedOptionals of(Session session) {
    return session.isMeasured()
        ? new JoinedOptionals(ClientIteration.of(session.iteration()))
        : NONE;
  }

  /** Notes a value that the test is about to receive, and returns it. */
  Optional<String> give(Optional<String> value) {
    if (iteration != null) {
      iteration.gave(value);
    }
    return value;
  }

  void refuseIn(String text, String place) {
    if (iteration != null && text.contains(WORD) && iteration.hasGivenOptional(text)) {
      throw ValueText.joinedOptional(place);
    }
  }

  void refuseInForm(byte[] form) {
    String text = new String(form, ISO_8859_1);
    if (text.contains(WORD)) {
      for (String field : text.split("&", -1)) {
        refuseIn(URLDecoder.decode(field, UTF_8), field.substring(0, field.indexOf('=')));
      }
    }
  }

  void refuseInJson(byte[] json) {
    if (iteration != null
        && iteration.hasGivenOptional()
        && new String(json, ISO_8859_1).contains(WORD)) {
      // The value is as it was in a text that the test has joined, and escaped in any other.
      refuseIn(new String(json, UTF_8), "JSON body");
      Json.forEachString(json, text -> refuseIn(text, "JSON body"));
    }
  }
}
