package io.orcastrike.nativetls;

import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/** Lets a trust manager of the JDK check the servers of Conscrypt's client engines. */
final class JdkTrustManager extends X509ExtendedTrustManager {
  private final X509ExtendedTrustManager jdk;

  JdkTrustManager(X509ExtendedTrustManager jdk) {
    this.jdk = jdk;
  }

  /** The key exchange of TLS 1.3 is "GENERIC" to Conscrypt, and "UNKNOWN" to the JDK. */
  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    jdk.checkServerTrusted(chain, type.equals("GENERIC") ? "UNKNOWN" : type, engine);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    throw unsupported();
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
    throw unsupported();
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    throw unsupported();
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    throw unsupported();
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
    throw unsupported();
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return jdk.getAcceptedIssuers();
  }

  private static CertificateException unsupported() {
    return new CertificateException("only client engines are supported");
  }
}
