package io.orcastrike.http.internal.tls;

import java.net.Socket;
import java.security.KeyStore.PrivateKeyEntry;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/**
 * Presents the certificate that is assigned to an engine. Like curl, it ignores the issuers that a
 * server names, since many servers accept more than those.
 *
 * <p>Safe for use by many threads.
 */
final class AssignedKeys extends X509ExtendedKeyManager {
  private final Map<String, PrivateKeyEntry> keys;
  private final Map<SSLEngine, String> aliases = new ConcurrentHashMap<>();
  private volatile boolean wasAsked;

  AssignedKeys(Map<String, PrivateKeyEntry> keys) {
    this.keys = keys;
  }

  /** Assigns the key with an alias, if there is one, until the returned engine is freed. */
  TlsContext.Engine assign(TlsContext.Engine engine, String alias) {
    if (!keys.containsKey(alias)) {
      return engine;
    }
    aliases.put(engine.ssl(), alias);
    return new TlsContext.Engine(
        engine.ssl(),
        () -> {
          aliases.remove(engine.ssl());
          engine.free().run();
        });
  }

  /** Tells whether any server has asked for a certificate. */
  boolean wasAsked() {
    return wasAsked;
  }

  @Override
  public @Nullable String chooseEngineClientAlias(
      String[] types, Principal[] issuers, SSLEngine engine) {
    wasAsked = true;
    String alias = aliases.get(engine);
    PrivateKey key = alias == null ? null : getPrivateKey(alias);
    return key != null && Arrays.asList(types).contains(key.getAlgorithm()) ? alias : null;
  }

  @Override
  public X509Certificate @Nullable [] getCertificateChain(String alias) {
    PrivateKeyEntry key = keys.get(alias);
    return key == null ? null : (X509Certificate[]) key.getCertificateChain();
  }

  @Override
  public @Nullable PrivateKey getPrivateKey(String alias) {
    PrivateKeyEntry key = keys.get(alias);
    return key == null ? null : key.getPrivateKey();
  }

  @Override
  public String @Nullable [] getClientAliases(String type, Principal[] issuers) {
    return null;
  }

  @Override
  public @Nullable String chooseClientAlias(String[] types, Principal[] issuers, Socket socket) {
    return null;
  }

  @Override
  public String @Nullable [] getServerAliases(String type, Principal[] issuers) {
    return null;
  }

  @Override
  public @Nullable String chooseServerAlias(String type, Principal[] issuers, Socket socket) {
    return null;
  }
}
