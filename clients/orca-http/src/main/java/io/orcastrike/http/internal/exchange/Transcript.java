package io.orcastrike.http.internal.exchange;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.orcastrike.api.internal.Addresses;
import io.orcastrike.api.internal.Tokens;
import io.orcastrike.http.internal.wire.RequestBody;
import io.orcastrike.http.internal.wire.WireRequest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formats requests and responses as readable text. */
public final class Transcript {
  /** The maximum number of body bytes shown. */
  private static final int MAX_BYTES = 1_000_000;

  /** How many characters are inspected to tell text from binary. */
  private static final int MAX_SCANNED = 1_000;

  /** A header up to its value, with its name and its scheme, and then the value. */
  private static final Pattern HEADER =
      Pattern.compile("(?im)^(([\\w-]++): ?(?:(?:Basic|Bearer|Token) )?)(.*)");

  private Transcript() {}

  /** Returns a request as it was sent, its reply, and notes on their cookies. */
  public static String of(WireRequest sent, boolean isHttp2, Reply reply, List<String> notes) {
    if (reply.request().mask().isLogin()) {
      return ofLogin(reply);
    }
    String lines = notes.stream().map(note -> "note: " + note + "\n").collect(Collectors.joining());
    return of(sent, isHttp2, reply.request(), reply.transcript() + lines);
  }

  /** Returns a request as it was sent, and why it has no reply. */
  public static String of(WireRequest sent, boolean isHttp2, Request request, IOException failure) {
    return request.mask().isLogin()
        ? ofLogin(failure)
        : of(sent, isHttp2, request, failure.toString());
  }

  private static String of(WireRequest sent, boolean isHttp2, Request request, String outcome) {
    String head =
        isHttp2
            ? sent.http2Text(request.hop().origin())
            : new String(sent.head(), ISO_8859_1).replace("\r\n", "\n");
    String body = sent.body() == null ? "" : text(sent.body()) + "\n";
    return request.mask().apply(head(head, request.mask()) + body + outcome);
  }

  private static String ofLogin(Object outcome) {
    return outcome + " (the headers and bodies of a login are not shown)\n";
  }

  /**
   * Returns the header lines with credentials masked. The logins of URLs come last, since what
   * looks like one may be only the start of a secret.
   */
  static String head(String lines, TokenMask mask) {
    String masked =
        HEADER.matcher(lines).replaceAll(at -> isCredential(at) ? "$1" + Tokens.MASK : "$0");
    return Addresses.maskLogins(mask.apply(masked));
  }

  /** Returns the credentials that {@link #head} masks. */
  static Stream<String> credentials(String lines) {
    return HEADER.matcher(lines).results().filter(Transcript::isCredential).map(at -> at.group(3));
  }

  /** Browsers send tokens as subprotocols. Of cookies, the mask hides only the sessions. */
  private static boolean isCredential(MatchResult header) {
    String name = header.group(2).toLowerCase(Locale.ROOT);
    return name.equals("sec-websocket-protocol")
        || (Tokens.isSecret(name, header.group(3)) && !name.endsWith("cookie"));
  }

  private static String text(RequestBody body) {
    long length = body.length().orElse(-1);
    if (length < 0 || length > MAX_BYTES) {
      return length < 0 ? "(streamed body)" : String.format(Locale.ROOT, "(%,d bytes)", length);
    }
    ByteArrayOutputStream bytes = new ByteArrayOutputStream((int) length);
    try {
      body.writeTo(bytes);
    } catch (IOException e) {
      return "(cannot reread body: %s)".formatted(e.getMessage());
    }
    return text(bytes.toByteArray(), UTF_8);
  }

  /** Returns the start of a body as text, or only its length if it is binary. */
  static String text(byte[] body, Charset charset) {
    String text = new String(body, 0, Math.min(body.length, MAX_BYTES), charset);
    long odd = text.chars().limit(MAX_SCANNED).filter(Transcript::isOdd).count();
    return odd * 10 > Math.min(text.length(), MAX_SCANNED)
        ? String.format(Locale.ROOT, "(%,d bytes of binary data)", body.length)
        : text;
  }

  private static boolean isOdd(int character) {
    return character == 0xfffd || (character < ' ' && "\t\r\n\f".indexOf(character) < 0);
  }
}
