package io.orcastrike.http.internal.html;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.charset.Charset;
import java.nio.charset.CharsetEncoder;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Charsets as browsers name and use them (WHATWG Encoding Standard). */
public final class WebCharsets {
  static final Charset WINDOWS_1252 = Charset.forName("windows-1252");

  private static final Pattern PARAMETER =
      Pattern.compile("(?i)charset\\s*=\\s*[\"']?([^\\s\"';]+)");

  /** Browsers use a superset in place of these. */
  private static final Map<String, String> SUPERSETS =
      Map.of(
          "US-ASCII", "windows-1252",
          "ISO-8859-1", "windows-1252",
          "ISO-8859-9", "windows-1254",
          "TIS-620", "x-windows-874",
          "GB2312", "GBK",
          "Shift_JIS", "windows-31j",
          "EUC-KR", "x-windows-949",
          "UTF-16", "UTF-16LE");

  private static final Map<String, String> WEB_NAMES =
      Map.of("windows-31j", "Shift_JIS", "x-windows-949", "EUC-KR", "x-windows-874", "windows-874");

  private WebCharsets() {}

  /** Returns the charset of a label such as {@code latin1}; empty if it is unknown. */
  static Optional<Charset> of(String label) {
    if (label.isBlank()) {
      return Optional.empty(); // Charset.forName would search all providers, and throw
    }
    try {
      Charset named = Charset.forName(label.strip());
      String superset = SUPERSETS.get(named.name());
      return Optional.of(superset == null ? named : Charset.forName(superset));
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  static Optional<Charset> ofContentType(String type) {
    Matcher parameter = PARAMETER.matcher(type);
    return parameter.find() ? of(parameter.group(1)) : Optional.empty();
  }

  /** Returns the charset for forms and URLs, which never use UTF-16. */
  static Charset forOutput(Charset charset) {
    return charset.name().startsWith("UTF-") || !charset.canEncode() ? UTF_8 : charset;
  }

  static String name(Charset charset) {
    return WEB_NAMES.getOrDefault(charset.name(), charset.name());
  }

  /** Encodes text. A character that the charset lacks becomes a numeric character reference. */
  public static byte[] encode(String text, Charset charset) {
    return withReferences(text, charset, "&#", ";").getBytes(charset);
  }

  static String withReferences(String text, Charset charset, String prefix, String suffix) {
    if (charset.equals(UTF_8)) {
      return text;
    }
    CharsetEncoder encoder = charset.newEncoder();
    StringBuilder encodable = new StringBuilder();
    for (int point : text.codePoints().toArray()) {
      String character = Character.toString(point);
      encodable.append(encoder.canEncode(character) ? character : prefix + point + suffix);
    }
    return encodable.toString();
  }
}
