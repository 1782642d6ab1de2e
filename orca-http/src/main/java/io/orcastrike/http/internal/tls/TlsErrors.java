package io.orcastrike.http.internal.tls;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;

/** Rewrites BoringSSL's errors, which bury the reason in memory addresses and file names. */
public final class TlsErrors {
  private static final Pattern REASON =
      Pattern.compile("OPENSSL_internal:(?:(?:SSLV3|TLSV1)_(ALERT_))?(\\w+)");

  private TlsErrors() {}

  /** Returns an exception that has only the reason as its message, or the same one. */
  public static SSLException readable(SSLException failure) {
    Matcher reason = REASON.matcher(String.valueOf(failure.getMessage()));
    if (!reason.find()) {
      return failure;
    }
    String name = reason.group(2).toLowerCase(Locale.ROOT);
    String text = reason.group(1) == null ? name : "Received fatal alert: " + name; // as the JDK
    if (name.equals("handshake_failure")) {
      text += "; unless the server requires a client certificate, try withoutNativeTls()";
    }
    return new SSLException(text); // without the cause, whose message reports would append
  }
}
