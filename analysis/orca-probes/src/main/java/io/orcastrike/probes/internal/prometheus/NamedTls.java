package io.orcastrike.probes.internal.prometheus;

import java.security.SecureRandom;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLContextSpi;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLServerSocketFactory;
import javax.net.ssl.SSLSessionContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;

/**
 * Makes the JDK's HTTP client verify a certificate against a host name, although the URL has an
 * address. The server name (SNI) alone would not do: the JDK then accepts a certificate for the
 * address as well.
 */
final class NamedTls extends SSLContextSpi {
  private final SSLContext tls;
  private final String host;

  private NamedTls(SSLContext tls, String host) {
    this.tls = tls;
    this.host = host;
  }

  static SSLContext of(SSLContext tls, String host) {
    return new SSLContext(new NamedTls(tls, host), tls.getProvider(), tls.getProtocol()) {};
  }

  @Override
  protected SSLEngine engineCreateSSLEngine(String address, int port) {
    return tls.createSSLEngine(host, port);
  }

  @Override
  protected SSLEngine engineCreateSSLEngine() {
    return tls.createSSLEngine(host, -1);
  }

  /** Adds the engine's server name, which the HTTP client would otherwise clear. */
  @Override
  protected SSLParameters engineGetDefaultSSLParameters() {
    SSLParameters parameters = tls.getDefaultSSLParameters();
    parameters.setServerNames(engineCreateSSLEngine().getSSLParameters().getServerNames());
    return parameters;
  }

  @Override
  protected SSLParameters engineGetSupportedSSLParameters() {
    return tls.getSupportedSSLParameters();
  }

  @Override
  protected SSLSessionContext engineGetClientSessionContext() {
    return tls.getClientSessionContext();
  }

  @Override
  protected SSLSessionContext engineGetServerSessionContext() {
    throw new UnsupportedOperationException();
  }

  @Override
  protected SSLSocketFactory engineGetSocketFactory() {
    throw new UnsupportedOperationException();
  }

  @Override
  protected SSLServerSocketFactory engineGetServerSocketFactory() {
    throw new UnsupportedOperationException();
  }

  @Override
  protected void engineInit(KeyManager[] keys, TrustManager[] trust, SecureRandom random) {
    throw new UnsupportedOperationException();
  }
}
