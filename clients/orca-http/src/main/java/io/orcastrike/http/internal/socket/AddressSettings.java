package io.orcastrike.http.internal.socket;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The addresses that a test has chosen for its connections.
 *
 * <p>Immutable.
 *
 * @param overrides the addresses to use instead of a lookup, by host in lower case
 * @param local the addresses to connect from; empty if the system chooses
 */
public record AddressSettings(Map<String, List<InetAddress>> overrides, List<InetAddress> local) {
  /** Leaves all addresses to the system. */
  public static final AddressSettings STANDARD = new AddressSettings(Map.of(), List.of());

  private static final String OCTET = "(25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)";
  private static final Pattern IPV4 = Pattern.compile(OCTET + "(\\." + OCTET + "){3}");

  /**
   * Returns these settings with more addresses for a host.
   *
   * @param addresses IP addresses, separated by commas
   * @throws IllegalArgumentException if one is invalid
   */
  public AddressSettings withOverride(String host, String addresses) {
    Stream<InetAddress> added =
        Arrays.stream(addresses.split(",", -1)).map(each -> parse("address of " + host, each));
    Map<String, List<InetAddress>> all = new HashMap<>(overrides);
    all.put(withoutDot(host), Stream.concat(overridesOf(host).stream(), added).distinct().toList());
    return new AddressSettings(Map.copyOf(all), local);
  }

  /**
   * Returns these settings with other local addresses.
   *
   * @throws IllegalArgumentException if there is none, or one is invalid or cannot be bound
   */
  public AddressSettings withLocal(String... addresses) {
    if (addresses.length == 0) {
      throw new IllegalArgumentException("localAddresses(...) needs at least one address");
    }
    List<InetAddress> parsed =
        Arrays.stream(addresses).map(each -> parse("local address", each)).toList();
    parsed.forEach(AddressSettings::requireLocal);
    return new AddressSettings(overrides, parsed);
  }

  /** Returns the addresses that replace the lookup of a host; empty if there are none. */
  public List<InetAddress> overridesOf(String host) {
    return overrides.getOrDefault(withoutDot(host), List.of());
  }

  /** Returns the local addresses of the same family as a remote one. */
  List<InetAddress> localFor(InetAddress remote) {
    return local.stream().filter(each -> each.getClass() == remote.getClass()).toList();
  }

  /** Returns a name without its final dot, as {@link #overrides} has it. */
  public static String withoutDot(String host) {
    return host.endsWith(".") ? host.substring(0, host.length() - 1) : host;
  }

  /** Parses an IP address without a lookup; empty if the text is anything else. */
  public static Optional<InetAddress> literal(String text) {
    if (!text.contains(":") && !IPV4.matcher(text).matches()) {
      return Optional.empty();
    }
    try {
      // Brackets keep the JDK from looking up a malformed address as a name.
      boolean needsBrackets = text.contains(":") && !text.startsWith("[");
      return Optional.of(InetAddress.getByName(needsBrackets ? "[" + text + "]" : text));
    } catch (UnknownHostException _) {
      return Optional.empty();
    }
  }

  private static InetAddress parse(String what, String address) {
    return literal(address.strip())
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "%s must be an IP address such as 10.0.0.7 or 2001:db8::7, was \"%s\""
                        .formatted(what, address)));
  }

  private static void requireLocal(InetAddress address) {
    try (Socket probe = new Socket()) {
      probe.bind(new InetSocketAddress(address, 0));
    } catch (IOException e) {
      throw new IllegalArgumentException(
          "cannot bind local address %s: %s; use an address of this machine"
              .formatted(address.getHostAddress(), e.getMessage()),
          e);
    }
  }
}
