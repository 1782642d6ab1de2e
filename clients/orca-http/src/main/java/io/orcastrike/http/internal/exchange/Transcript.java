package io.orcastrike.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.orcastrike.api.internal.Addresses;
import io.orcastrike.http.internal.wire.Origin;
import io.orcastrike.http.internal.wire.PhaseTimings;
import io.orcastrike.http.internal.wire.RequestBody;
import io.orcastrike.http.internal.wire.WireRequest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Formats requests and responses as readable text. */
final class Transcript {
  /** The maximum number of body bytes shown. */
  static final int MAX_CHARACTERS = 1_000_000;

  /** How many characters are inspected to tell text from binary. */
  private static final int MAX_SCANNED = 1_000;

  /**
   * Matches authorization headers, whose encoded credentials would escape secret masking, and
   * subprotocols, in which browsers send tokens.
   */
  private static final Pattern AUTHORIZATION =
      Pattern.compile(
          "(?im)^((?:Proxy-)?Authorization:(?: Basic| Bearer)?|Sec-WebSocket-Protocol:).*$");

  /** Matches the values of fields such as {@code id_token}, in JSON, XML or a form, and any JWT. */
  private static final Pattern TOKENS =
      Pattern.compile("((?i:token)(?:\"\\s*:\\s*\"|=|>))[^\"&<]+|eyJ[\\w.-]+");

  private Transcript() {}

  /** Masks what looks like a token. */
  static String withoutTokens(String text) {
    return TOKENS.matcher(text).replaceAll("$1***");
  }

  /** Returns a request as the protocol of its exchange has it. */
  static String of(WireRequest request, Origin origin, PhaseTimings timings) {
    String sent =
        head(
            timings.isHttp2()
                ? request.http2Text(origin)
                : new String(request.head(), ISO_8859_1).replace("\r\n", "\n"));
    return request.body() == null ? sent : sent + text(request.body()) + "\n";
  }

  /** Returns a line for each note. */
  static String notes(List<String> notes) {
    return notes.stream().map(note -> "note: " + note + "\n").collect(Collectors.joining());
  }

  /** Returns the header lines with credentials masked. */
  static String head(String lines) {
    String masked = AUTHORIZATION.matcher(lines).replaceAll("$1 ***");
    return Addresses.maskLogins(masked);
  }

  private static String text(RequestBody body) {
    long length = body.length().orElse(-1);
    if (length < 0 || length > MAX_CHARACTERS) {
      return length < 0 ? "(streamed body)" : String.format(Locale.ROOT, "(%,d bytes)", length);
    }
    ByteArrayOutputStream bytes = new ByteArrayOutputStream((int) length);
    try {
      body.writeTo(bytes);
    } catch (IOException e) {
      return "(cannot reread body: %s)".formatted(e.getMessage());
    }
    return text(bytes.toByteArray(), MAX_CHARACTERS, UTF_8);
  }

  /** Returns the start of a body as text, or only its length if it is binary. */
  static String text(byte[] body, int maxBytes, Charset charset) {
    String text = new String(body, 0, Math.min(body.length, maxBytes), charset);
    long odd = text.chars().limit(MAX_SCANNED).filter(Transcript::isOdd).count();
    return odd * 10 > Math.min(text.length(), MAX_SCANNED)
        ? String.format(Locale.ROOT, "(%,d bytes of binary data)", body.length)
        : text;
  }

  private static boolean isOdd(int character) {
    return character == 0xfffd || (character < ' ' && "\t\r\n\f".indexOf(character) < 0);
  }
}
