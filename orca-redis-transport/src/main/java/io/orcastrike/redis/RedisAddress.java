package io.orcastrike.redis;

import io.orcastrike.api.Experimental;
import io.orcastrike.api.internal.Addresses;
import io.orcastrike.api.internal.PercentEncoding;
import io.orcastrike.spi.PluginSettings;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The address and credentials for Redis: a single server, a DNS SRV name, a master found through
 * sentinels, or a cluster.
 *
 * <pre>
 * redis://[user[:password]@]host[:port]              rediss://… with TLS
 * redis+srv://[…@]name                               rediss+srv://…
 * redis-sentinel://[…@]host[:port],host[:port]#name  rediss-sentinel://…
 * redis-cluster://[…@]host[:port],host[:port]        rediss-cluster://…
 * </pre>
 *
 * <p>Add {@code ?dns=host[:port]} after the host names to use that DNS server instead of the
 * system's. A database number, such as {@code /0}, is accepted and has no effect, since all
 * databases share their channels.
 *
 * <p>With TLS, a client certificate comes from the JVM's key store, {@code javax.net.ssl.keyStore}.
 *
 * <p>Immutable. Its string form omits the password.
 */
public final class RedisAddress {
  private static final Pattern FORM =
      Pattern.compile(
          "(rediss?)(\\+srv|-sentinel|-cluster)?://(?:([^@]*)@)?"
              + "([^@/?#]+)(?:/\\d*)?(?:\\?dns=([^@/?#]+))?(?:#([^/?#]+))?");
  private static final String FORMS =
      "redis://[user[:password]@]host[:port], redis+srv://service-name,"
          + " redis-sentinel://host:port,…#master-name or redis-cluster://host:port,…; rediss for"
          + " TLS";
  private static final int DNS_PORT = 53;
  private static final String PASSWORD = "redis-password";

  private final RedisTopology place;
  private final boolean tls;
  private final @Nullable HostAndPort dns;
  private final @Nullable String user;
  private final @Nullable Supplier<String> password;
  private final @Nullable Path trusted;

  private RedisAddress(
      RedisTopology place,
      boolean tls,
      @Nullable HostAndPort dns,
      @Nullable String user,
      @Nullable Supplier<String> password,
      @Nullable Path trusted) {
    this.place = place;
    this.tls = tls;
    this.dns = dns;
    this.user = user;
    this.password = password;
    this.trusted = trusted;
  }

  /**
   * Parses an address. User and password must be percent-encoded; prefer passing them to {@link
   * #as}.
   *
   * @throws IllegalArgumentException if the format is not supported
   */
  public static RedisAddress of(String uri) {
    Matcher parts = FORM.matcher(uri);
    if (!parts.matches()) {
      throw none(uri);
    }
    RedisTopology place =
        RedisTopology.of(parts.group(2), parts.group(4), parts.group(6))
            .orElseThrow(() -> none(uri));
    String server = parts.group(5);
    HostAndPort dns =
        server == null ? null : HostAndPort.of(server, DNS_PORT).orElseThrow(() -> none(uri));
    RedisAddress address =
        new RedisAddress(place, parts.group(1).equals("rediss"), dns, null, null, null);
    return parts.group(3) == null ? address : address.as(parts.group(3).split(":", 2), uri);
  }

  private RedisAddress as(String[] userAndPassword, String uri) {
    try {
      String name = PercentEncoding.decode(userAndPassword[0], StandardCharsets.UTF_8);
      if (userAndPassword.length == 1) {
        return new RedisAddress(place, tls, dns, name, null, trusted);
      }
      String secret = PercentEncoding.decode(userAndPassword[1], StandardCharsets.UTF_8);
      return as(name, () -> secret);
    } catch (IllegalArgumentException _) {
      // Its message would show a part of the password.
      throw new IllegalArgumentException(
          "user and password must be percent-encoded (%s)".formatted(Addresses.rejected(uri)));
    }
  }

  /**
   * Returns a copy with the given credentials.
   *
   * @param user empty for the default user
   * @param password called for each new connection, on any thread, so the password can be rotated
   */
  public RedisAddress as(String user, Supplier<String> password) {
    return new RedisAddress(place, tls, dns, user, password, trusted);
  }

  /** Returns a copy that trusts the certificates in a PEM file instead of the JVM's own. */
  public RedisAddress trusting(Path certificates) {
    return new RedisAddress(place, tls, dns, user, password, certificates);
  }

  /**
   * Returns a copy with the settings {@code redis-user}, {@code redis-password} (a secret, read
   * again for each connection) and {@code trust-certificates}, where they are present.
   *
   * @throws IllegalArgumentException if a file cannot be read, the setting for the password or the
   *     certificates is empty, or that for the user is empty beside a password
   */
  @Experimental
  public RedisAddress with(PluginSettings settings) {
    RedisAddress address = settings.file("trust-certificates").map(this::trusting).orElse(this);
    return settings.secret(PASSWORD).isEmpty()
        ? address
        : address.as(
            settings.secret("redis-user").orElse(""),
            () -> settings.secret(PASSWORD).orElseThrow());
  }

  private static IllegalArgumentException none(String uri) {
    return new IllegalArgumentException(
        "Redis address must be %s; was %s".formatted(FORMS, Addresses.rejected(uri)));
  }

  /** Returns a shell command that tests this address without Orca. */
  @Experimental
  public String diagnosticCommand() {
    return place instanceof RedisTopology.Service service
        ? "dig +short SRV " + service.name()
        : "redis-cli -u %s ping".formatted(this);
  }

  RedisTopology place() {
    return place;
  }

  boolean tls() {
    return tls;
  }

  /** Returns the DNS server, or null to use the system's. */
  @Nullable HostAndPort dns() {
    return dns;
  }

  String user() {
    return user == null ? "" : user;
  }

  @Nullable String password() {
    return password == null ? null : password.get();
  }

  @Nullable Path trusted() {
    return trusted;
  }

  @Override
  public String toString() {
    String names = (tls ? "rediss" : "redis") + place;
    return dns == null ? names : names.replaceFirst("(?=#|$)", "?dns=" + dns);
  }
}
