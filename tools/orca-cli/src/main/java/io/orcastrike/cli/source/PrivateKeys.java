package io.orcastrike.cli.source;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** Recognizes private keys and key stores, by name or by content. */
final class PrivateKeys {
  private static final int MAX_BYTES = 1 << 20;

  private static final Pattern NAME =
      Pattern.compile("(?is).*\\.(key|p8|pk8|ppk|jwk|p12|pfx|jks|jceks|keystore)");

  /** PEM, OpenSSH or PGP, also within another file such as a service account's JSON; or PuTTY. */
  private static final Pattern TEXT =
      Pattern.compile("-----BEGIN [A-Z0-9 ]{0,20}PRIVATE KEY|PuTTY-User-Key-File-");

  /** The private or symmetric part of a JSON Web Key, which also has a "kty" (RFC 7518). */
  private static final Pattern JWK = Pattern.compile("\"[dk]\"\\s*:");

  /** JKS, JCEKS, or a DER sequence that starts with a version: PKCS #1, #8, #12 and SEC 1. */
  private static final Pattern BINARY =
      Pattern.compile(
          "(?s)\\xfe\\xed\\xfe\\xed|\\xce{4}"
              + "|\\x30([\\x00-\\x80]|\\x81.|\\x82..)\\x02\\x01[\\x00\\x01\\x03]");

  private PrivateKeys() {}

  static boolean areIn(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      String start = new String(in.readNBytes(MAX_BYTES), StandardCharsets.ISO_8859_1);
      return NAME.matcher(file.toString()).matches()
          || NAME.matcher(file.toRealPath().toString()).matches()
          || TEXT.matcher(start).find()
          || (start.contains("\"kty\"") && JWK.matcher(start).find())
          || BINARY.matcher(start).lookingAt();
    }
  }
}
