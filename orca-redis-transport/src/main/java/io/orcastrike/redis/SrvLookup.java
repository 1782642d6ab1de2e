package io.orcastrike.redis;

import java.io.IOException;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import javax.naming.CommunicationException;
import javax.naming.Context;
import javax.naming.NameNotFoundException;
import javax.naming.NamingException;
import javax.naming.OperationNotSupportedException;
import javax.naming.directory.Attribute;
import javax.naming.directory.DirContext;
import javax.naming.directory.InitialDirContext;
import org.jspecify.annotations.Nullable;

/**
 * Looks up DNS SRV records through JNDI. Nothing is cached.
 *
 * @param server the DNS server, or null to use the system's
 */
record SrvLookup(@Nullable HostAndPort server, RedisTimeouts timing) {
  /** The maximum number of hosts to try. */
  static final int MAX_HOSTS = 16;

  private static final String SRV = "SRV";

  /**
   * Returns the hosts of a service, at least one, in the order in which to try them.
   *
   * @throws IOException if there are none or the lookup fails; the message names the DNS server
   */
  @SuppressWarnings("BanJNDI") // DNS queries only, which return text, not objects
  List<HostAndPort> hosts(ServiceName name) throws IOException {
    String asked = server == null ? "of this machine" : "at " + server;
    try {
      DirContext context = new InitialDirContext(environment());
      try {
        asked = "at " + servers(context);
        return hosts(name, context.getAttributes(name.text(), new String[] {SRV}).get(SRV), asked);
      } finally {
        context.close();
      }
    } catch (NamingException | IllegalArgumentException e) {
      throw new IOException(reason(name, asked, e), e);
    }
  }

  /** Configures two attempts for each of up to three DNS servers: 4.5 s in total. */
  private Properties environment() {
    Properties environment = new Properties();
    environment.setProperty(Context.INITIAL_CONTEXT_FACTORY, "com.sun.jndi.dns.DnsContextFactory");
    environment.setProperty(Context.PROVIDER_URL, server == null ? "dns:" : "dns://" + server);
    long first = timing.answer().toMillis() / 4;
    environment.setProperty("com.sun.jndi.dns.timeout.initial", Long.toString(first));
    environment.setProperty("com.sun.jndi.dns.timeout.retries", "2");
    return environment;
  }

  /** Returns the DNS servers in use. The context fills in the system's servers. */
  private static String servers(DirContext context) throws NamingException {
    String urls = String.valueOf(context.getEnvironment().get(Context.PROVIDER_URL));
    return Arrays.stream(urls.split(" "))
        .map(url -> url.replaceFirst("^dns://", "").replaceFirst("/.*", ""))
        .collect(Collectors.joining(", "));
  }

  private static List<HostAndPort> hosts(ServiceName name, @Nullable Attribute found, String asked)
      throws IOException, NamingException {
    if (found == null) {
      throw new IOException("the DNS server %s has no SRV record for %s".formatted(asked, name));
    }
    List<SrvRecord> records =
        Collections.list(found.getAll()).stream()
            .map(one -> SrvRecord.of(String.valueOf(one)))
            .filter(one -> !one.isRefusal())
            .toList();
    if (records.isEmpty()) {
      throw new IOException(
          "service %s is not available, according to the DNS server %s".formatted(name, asked));
    }
    return SrvRecord.inOrder(records, ThreadLocalRandom.current()).stream()
        .limit(MAX_HOSTS)
        .toList();
  }

  private static String reason(ServiceName name, String asked, Exception e) {
    return switch (e) {
      case NameNotFoundException _ ->
          "%s was not found by the DNS server %s; check with 'dig SRV %1$s'".formatted(name, asked);
      case CommunicationException _ ->
          "the DNS server %s did not respond to the query for %s; select another with ?dns=host:port"
              .formatted(asked, name);
      case OperationNotSupportedException _ ->
          "the DNS server %s refused the query for %s; select another with ?dns=host:port"
              .formatted(asked, name);
      default ->
          "the DNS server %s failed to resolve %s: %s".formatted(asked, name, e.getMessage());
    };
  }
}
