package io.orcastrike.core.internal.bundle;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLEncoder;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The encodings in which a secret may appear in requests and responses. */
final class SecretForms {
  private static final Pattern HEX = Pattern.compile("%[0-9A-F]{2}");

  /** Shorter Base64 fragments would match too much unrelated text. */
  private static final int MIN_LENGTH = 6;

  private SecretForms() {}

  static Stream<String> of(String secret) {
    return Stream.of(
            Stream.of(secret), inUrls(secret), inJson(secret), inHtml(secret), inBase64(secret))
        .flatMap(forms -> forms);
  }

  private static Stream<String> inUrls(String secret) {
    String ofForm = URLEncoder.encode(secret, UTF_8);
    String ofUrl = ofForm.replace("+", "%20").replace("*", "%2A").replace("%7E", "~");
    String ofBrowser =
        ofUrl
            .replace("%21", "!")
            .replace("%27", "'")
            .replace("%28", "(")
            .replace("%29", ")")
            .replace("%2A", "*");
    return Stream.of(ofForm, ofUrl, ofBrowser)
        .flatMap(
            form ->
                Stream.of(
                    form,
                    HEX.matcher(form).replaceAll(hex -> hex.group().toLowerCase(Locale.ROOT))));
  }

  /** Some JSON writers also escape non-ASCII characters and slashes. */
  private static Stream<String> inJson(String secret) {
    String plain =
        secret
            .replace("\\", "\\\\")
            .replace("\"", "\\\"")
            .replace("\n", "\\n")
            .replace("\r", "\\r")
            .replace("\t", "\\t");
    String ascii =
        plain
            .chars()
            .mapToObj(letter -> letter < 0x80 ? Character.toString(letter) : escaped((char) letter))
            .collect(Collectors.joining());
    return Stream.of(plain, ascii, ascii.replace("/", "\\/"));
  }

  private static String escaped(char letter) {
    return "\\u" + HexFormat.of().toHexDigits(letter);
  }

  private static Stream<String> inHtml(String secret) {
    String text = secret.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    return Stream.of(text, text.replace("\"", "&quot;").replace("'", "&#39;"));
  }

  /**
   * Encodes the secret alone and as part of a longer value, such as name and password. In a longer
   * value, the outer characters depend on the neighboring bytes, and the inner ones on the offset.
   */
  private static Stream<String> inBase64(String secret) {
    byte[] bytes = secret.getBytes(UTF_8);
    Stream<String> within =
        IntStream.range(0, 3)
            .mapToObj(
                before -> {
                  byte[] all = new byte[before + bytes.length];
                  System.arraycopy(bytes, 0, all, before, bytes.length);
                  return Base64.getEncoder()
                      .encodeToString(all)
                      .substring((8 * before + 5) / 6, 8 * all.length / 6);
                });
    return Stream.concat(Stream.of(Base64.getEncoder().encodeToString(bytes)), within)
        .filter(form -> form.length() >= MIN_LENGTH)
        .flatMap(form -> Stream.of(form, form.replace('+', '-').replace('/', '_')));
  }
}
