package io.orcastrike.http.internal.wire;

import io.orcastrike.api.internal.Addresses;
import io.orcastrike.http.internal.socket.AddressSettings;
import java.math.BigInteger;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The hosts that are reached without the proxy, written as in {@code NO_PROXY}. As in curl, a name
 * includes its subdomains, and no name is looked up to compare it with an address.
 *
 * <p>Immutable.
 */
public final class ProxyBypass {
  private static final int ANY_PORT = 0;
  private static final Pattern WITH_PORT = Pattern.compile("([^:]+|\\[.+]):([1-9]\\d{0,4})");
  private static final Pattern RANGE = Pattern.compile("(.+)/(\\d{1,3})");

  private final List<Entry> entries;

  private record Entry(Predicate<String> host, int port) {}

  /**
   * Reads entries that are separated by commas or white space.
   *
   * @throws IllegalArgumentException if one is invalid
   */
  ProxyBypass(String list) {
    entries =
        Pattern.compile("[^,\\s]+")
            .matcher(list)
            .results()
            .map(each -> entry(each.group()))
            .toList();
  }

  /** Tells whether an origin is reached directly. */
  boolean includes(Origin origin) {
    return entries.stream()
        .filter(entry -> entry.port == ANY_PORT || entry.port == origin.port())
        .anyMatch(entry -> entry.host.test(origin.host()));
  }

  /** Tells whether a host is reached directly on at least one port. */
  boolean includesHost(String host) {
    return entries.stream().anyMatch(entry -> entry.host.test(host));
  }

  private static Entry entry(String text) {
    Matcher parts = WITH_PORT.matcher(text);
    try {
      return parts.matches()
          ? new Entry(hosts(parts.group(1)), Integer.parseInt(parts.group(2)))
          : new Entry(hosts(text), ANY_PORT);
    } catch (IllegalArgumentException _) {
      throw new IllegalArgumentException(
          "host to bypass must be a name such as acme.com or acme.com:8080, an address, a range such as 10.0.0.0/8, or *, was \"%s\""
              .formatted(Addresses.rejected(text)));
    }
  }

  private static Predicate<String> hosts(String text) {
    if (text.equals("*")) {
      return _ -> true;
    }
    Matcher range = RANGE.matcher(text);
    Optional<byte[]> address = bytes(range.matches() ? range.group(1) : text);
    if (address.isEmpty()) {
      String domain = dotted(Origin.hostName(text.replaceFirst("^\\*?\\.", "")));
      return host -> bytes(host).isEmpty() && dotted(host).endsWith(domain);
    }
    byte[] network = address.get();
    int hostBits = range.matches() ? 8 * network.length - Integer.parseInt(range.group(2)) : 0;
    if (hostBits < 0) {
      throw new IllegalArgumentException("prefix is longer than the address");
    }
    return host -> bytes(host).filter(other -> isWithin(other, network, hostBits)).isPresent();
  }

  private static boolean isWithin(byte[] address, byte[] network, int hostBits) {
    return address.length == network.length
        && new BigInteger(1, address).xor(new BigInteger(1, network)).bitLength() <= hostBits;
  }

  /** Puts a dot at both ends, so that only whole labels match. */
  private static String dotted(String name) {
    return "." + name + (name.endsWith(".") ? "" : ".");
  }

  /** Returns the bytes of an IP address; empty for a name. */
  private static Optional<byte[]> bytes(String host) {
    return AddressSettings.literal(host).map(InetAddress::getAddress);
  }
}
