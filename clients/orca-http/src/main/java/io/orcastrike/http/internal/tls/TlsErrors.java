package io.orcastrike.http.internal.tls;

import java.security.cert.CertPathBuilderException;
import java.security.cert.CertificateException;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;

/**
 * Adds advice to TLS errors, and rewrites BoringSSL's, which bury the reason in memory addresses
 * and file names.
 */
public final class TlsErrors {
  private static final Pattern REASON =
      Pattern.compile("OPENSSL_internal:(?:(?:SSLV3|TLSV1)_(ALERT_))?(\\w+)");

  private static final Pattern JDK_ALERT =
      Pattern.compile("Received fatal alert: (handshake_failure|protocol_version)$");

  private TlsErrors() {}

  /** Returns an exception that has only the reason as its message, or the same one. */
  public static SSLException readable(SSLException failure) {
    String message = String.valueOf(failure.getMessage());
    if (failure.getCause() instanceof CertificateException rejected) {
      // Netty wraps the trust manager's reason, and for a wrong host name it does so twice.
      Throwable first =
          rejected.getCause() instanceof CertificateException inner ? inner : rejected;
      return new SSLException(first.getMessage() + certificateAdvice(first), first);
    }
    if (message.toLowerCase(Locale.ROOT).contains("no_application_protocol")) { // also the JDK's
      return new SSLException(
          "Received fatal alert: no_application_protocol; if the server speaks only HTTP/2, calls"
              + " need http2(), and a WebSocket needs HTTP/1.1");
    }
    Matcher reason = REASON.matcher(message);
    if (!reason.find()) {
      Matcher alert = JDK_ALERT.matcher(message);
      return alert.find()
          ? new SSLException(alert.group() + advice(alert.group(1), false))
          : failure;
    }
    String name = reason.group(2).toLowerCase(Locale.ROOT);
    String text = reason.group(1) == null ? name : "Received fatal alert: " + name; // as the JDK
    // Without the cause, whose message reports would append.
    return new SSLException(text + advice(name, true));
  }

  private static String certificateAdvice(Throwable reason) {
    if (reason.getCause() instanceof CertPathBuilderException) {
      return "; the certificate is not trusted, so pass it or its CA to trust(file), or use"
          + " trustAll() for a test system";
    }
    return String.valueOf(reason.getMessage()).matches("Illegal given domain name: .*_.*")
        ? "; a host name with an underscore needs trustAll()"
        : "";
  }

  private static String advice(String reason, boolean isNative) {
    return switch (reason) {
      case "handshake_failure" ->
          "; the server may need a client certificate"
              + (isNative
                  ? ", a cipher in jdk.tls.disabledAlgorithms, or withoutNativeTls()"
                  : " or a cipher in jdk.tls.disabledAlgorithms");
      case "protocol_version", "unsupported_protocol" ->
          "; the server may need a TLS version in jdk.tls.disabledAlgorithms, or one that"
              + " tlsVersion(...) excludes";
      case "no_renegotiation" ->
          "; BoringSSL allows one renegotiation per connection, so call withoutNativeTls()";
      default -> "";
    };
  }
}
