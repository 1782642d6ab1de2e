package io.orcastrike.http.websocket;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.orcastrike.api.internal.Tokens;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The messages of a socket whose tokens a server may quote: the first, which log in, and the
 * latest. They are searched only when a text is masked, so that sending stays cheap.
 *
 * <p>Safe for use by many threads.
 */
final class SentMessages {
  private static final int FIRST = 4;
  private static final int LATEST = 4;
  private static final int MAX_BYTES = 2_000;

  private final List<byte[]> kept = new ArrayList<>();

  synchronized void add(byte[] message) {
    if (kept.size() == FIRST + LATEST) {
      kept.remove(FIRST);
    }
    kept.add(message.length > MAX_BYTES ? Arrays.copyOf(message, MAX_BYTES) : message);
  }

  synchronized List<String> tokens() {
    return kept.stream().flatMap(message -> Tokens.find(new String(message, UTF_8))).toList();
  }
}
