package io.orcastrike.redis;

import io.lettuce.core.ClientOptions;
import io.lettuce.core.ClientOptions.DisconnectedBehavior;
import io.lettuce.core.CredentialsProvider.ImmediateCredentialsProvider;
import io.lettuce.core.MaintNotificationsConfig;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisCredentials;
import io.lettuce.core.RedisURI;
import io.lettuce.core.SocketOptions;
import io.lettuce.core.SocketOptions.KeepAliveOptions;
import io.lettuce.core.SslOptions;
import io.lettuce.core.TimeoutOptions;
import io.lettuce.core.metrics.CommandLatencyRecorder;
import io.lettuce.core.protocol.ProtocolVersion;
import io.lettuce.core.resource.ClientResources;
import io.lettuce.core.resource.Transports;
import io.netty.channel.socket.SocketChannel;
import io.netty.resolver.AddressResolverGroup;
import io.netty.resolver.DefaultAddressResolverGroup;
import io.netty.resolver.dns.DnsAddressResolverGroup;
import io.netty.resolver.dns.DnsNameResolverBuilder;
import io.netty.resolver.dns.SingletonDnsServerAddressStreamProvider;
import io.netty.util.NetUtil;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.FastThreadLocal;
import io.netty.util.internal.logging.InternalLogger;
import io.netty.util.internal.logging.InternalLoggerFactory;
import io.netty.util.internal.logging.Slf4JLoggerFactory;
import io.orcastrike.api.internal.Waits;
import java.io.File;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * A Lettuce client with short timeouts, no offline buffering and no retries. It does not reconnect:
 * {@link ConnectionMonitor} does, the same way for every failure.
 */
final class LettuceClient implements AutoCloseable {
  private static final int MAX_QUEUED = 8_192;
  private static final Duration CLOSING = Duration.ofSeconds(3);

  private static final String RELOCATED = "io.orcastrike.shaded.redis.";

  // Removes the prefix from logger names, or TRACE for io.orcastrike would log the password. This
  // reaches only the relocated Netty, and not an application's own.
  static {
    InternalLoggerFactory.setDefaultFactory(
        new InternalLoggerFactory() {
          @Override
          protected InternalLogger newInstance(String name) {
            return ((Slf4JLoggerFactory) Slf4JLoggerFactory.INSTANCE)
                .newInstance(name.replace(RELOCATED, ""));
          }
        });
  }

  private final RedisAddress address;
  private final RedisTimeouts timing;
  private final ClientResources resources;
  private final RedisClient byDns;
  private final RedisClient byJvm;

  LettuceClient(RedisAddress address, RedisTimeouts timing) {
    this.address = address;
    this.timing = timing;
    ClientOptions options = options();
    ClientResources.Builder builder =
        ClientResources.builder()
            .ioThreadPoolSize(2)
            .computationThreadPoolSize(2)
            .threadFactoryProvider(LettuceClient::threads)
            .commandLatencyRecorder(CommandLatencyRecorder.disabled());
    HostAndPort dns = address.dns();
    if (dns != null) {
      builder.addressResolverGroup(resolver(dns));
    }
    ClientResources shared = builder.build();
    // The copy takes over the timer and the executor, so it is the one to shut down. Each client
    // starts its own event loops when it first connects, and ends them.
    this.resources =
        shared
            .mutate()
            .ioThreadPoolSize(2)
            .addressResolverGroup(DefaultAddressResolverGroup.INSTANCE)
            .build();
    this.byDns = RedisClient.create(shared);
    this.byJvm = RedisClient.create(resources);
    byDns.setOptions(options);
    byJvm.setOptions(options);
  }

  /**
   * Creates a resolver like Lettuce's own, for the given DNS server. Names are cached for their
   * TTL.
   */
  private static AddressResolverGroup<InetSocketAddress> resolver(HostAndPort dns) {
    InetSocketAddress server = new InetSocketAddress(dns.name(), dns.port());
    return new DnsAddressResolverGroup(
        new DnsNameResolverBuilder()
            .datagramChannelType(Transports.datagramChannelClass())
            .socketChannelType(Transports.socketChannelClass().asSubclass(SocketChannel.class))
            .nameServerProvider(new SingletonDnsServerAddressStreamProvider(server)));
  }

  private static DefaultThreadFactory threads(String pool) {
    return new DefaultThreadFactory(pool.replace("lettuce", "orca-redis"), true);
  }

  private ClientOptions options() {
    SslOptions.Builder tls =
        SslOptions.builder().jdkSslProvider().handshakeTimeout(timing.handshake());
    Path trusted = address.trusted();
    if (trusted != null) {
      tls.trustManager(trusted.toFile());
    }
    String keys = System.getProperty("javax.net.ssl.keyStore", "");
    if (address.tls() && new File(keys).isFile()) {
      // As in the JDK, a store that has no private key needs no password.
      String password = System.getProperty("javax.net.ssl.keyStorePassword");
      tls.keyStoreType(System.getProperty("javax.net.ssl.keyStoreType", KeyStore.getDefaultType()))
          .keystore(new File(keys), password == null ? null : password.toCharArray());
    }
    return ClientOptions.builder()
        // Maintenance notifications need another ACL permission, and change timeouts.
        .maintNotificationsConfig(MaintNotificationsConfig.disabled())
        .protocolVersion(ProtocolVersion.RESP3)
        .autoReconnect(false)
        .disconnectedBehavior(DisconnectedBehavior.REJECT_COMMANDS)
        .requestQueueSize(MAX_QUEUED)
        .timeoutOptions(TimeoutOptions.enabled())
        .socketOptions(
            SocketOptions.builder()
                .connectTimeout(timing.answer())
                .keepAlive(
                    KeepAliveOptions.builder()
                        .enable()
                        .idle(Duration.ofSeconds(10))
                        .interval(Duration.ofSeconds(5))
                        .count(3)
                        .build())
                .build())
        .sslOptions(tls.build())
        .build();
  }

  /**
   * Returns the clients to try for a host, in order. The JVM knows names that DNS does not, but
   * caches an address for 30 s by default, which is longer than a run survives without Redis.
   * Netty's DNS client follows a name that has moved as soon as its record expires.
   */
  List<RedisClient> clientsFor(HostAndPort host) {
    boolean isLiteral = NetUtil.createByteArrayFromIpAddressString(host.name()) != null;
    return isLiteral || address.dns() != null ? List.of(byDns) : List.of(byJvm, byDns);
  }

  /** Returns the URI of a server, with the address's credentials. */
  RedisURI uri(HostAndPort host) {
    RedisURI uri = anonymous(host);
    String password = address.password();
    if (password != null) {
      // Unless the provider is immediate, Lettuce logs in on the common pool, and may then
      // return a connection that still rejects commands.
      ImmediateCredentialsProvider login = () -> RedisCredentials.just(address.user(), password);
      uri.setCredentialsProvider(login);
    }
    return uri;
  }

  /** Returns the URI of a server, without credentials. */
  RedisURI anonymous(HostAndPort host) {
    return RedisURI.builder()
        .withHost(host.name())
        .withPort(host.port())
        .withSsl(address.tls())
        .withTimeout(timing.handshake())
        // Skips CLIENT SETINFO, which would need a permission.
        .withLibraryName("")
        .withLibraryVersion("")
        .build();
  }

  /**
   * Removes Netty's thread locals from the current thread. On a pooled thread, they would keep the
   * class loader of a web application after it is undeployed.
   */
  static void releaseThread() {
    FastThreadLocal.removeAll();
  }

  @Override
  public void close() {
    long max = CLOSING.toMillis();
    CompletableFuture<Boolean> closed =
        CompletableFuture.allOf(
                byDns.shutdownAsync(0, max, TimeUnit.MILLISECONDS),
                byJvm.shutdownAsync(0, max, TimeUnit.MILLISECONDS))
            .handle((_, _) -> true);
    Waits.completeAfter(CLOSING.toNanos(), closed, false).join();
    resources.shutdown(0, max, TimeUnit.MILLISECONDS).awaitUninterruptibly(max);
    releaseThread();
  }
}
