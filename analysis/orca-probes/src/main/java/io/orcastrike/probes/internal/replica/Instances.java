package io.orcastrike.probes.internal.replica;

import io.orcastrike.spi.Probe.Recorder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.stream.Stream;

/** What the IP addresses of a host stand for, as a prefix before a probe's address says. */
public enum Instances {
  /** Each is a replica. The prefix is that of Thanos and Mimir. */
  EACH("dns+"),
  /** All lead to one instance, as a load balancer's may. */
  ONE("one+"),
  /** The user did not say, so costs are known only if there is one address. */
  UNKNOWN("");

  /** Starts to watch a host by its name. */
  public interface Watcher {
    AutoCloseable start() throws IOException, InterruptedException;
  }

  private final String prefix;

  Instances(String prefix) {
    this.prefix = prefix;
  }

  /** Returns what the prefix of a probe's address says. */
  public static Instances of(String address) {
    return Stream.of(values())
        .filter(it -> address.startsWith(it.prefix))
        .findFirst()
        .orElseThrow();
  }

  /** Returns a probe's address without the prefix. */
  public String strip(String address) {
    return address.substring(prefix.length());
  }

  /** Starts to watch a host, either by its name or replica by replica. */
  public AutoCloseable watch(
      String host, Recorder recorder, Watcher byName, Replicas.Watcher byAddress)
      throws IOException, InterruptedException {
    return switch (this) {
      case EACH -> Replicas.watch(host, recorder, byAddress);
      case ONE -> byName.start();
      case UNKNOWN -> {
        AutoCloseable session = byName.start();
        checkAddresses(host, recorder);
        yield () -> {
          session.close();
          checkAddresses(host, recorder); // the service may have scaled out under the load
        };
      }
    };
  }

  private static void checkAddresses(String host, Recorder recorder) {
    try {
      if (maySplitLoad(host, List.of(InetAddress.getAllByName(host)))) {
        recorder.severalAddresses();
      }
    } catch (UnknownHostException _) {
      // The probe reports that itself, unless a proxy resolves the name for it.
    }
  }

  /**
   * Tells whether a host has several addresses of one family. One machine often has an IPv4 and an
   * IPv6 address, and a link-local one for each interface.
   */
  static boolean maySplitLoad(String host, List<InetAddress> addresses) {
    List<InetAddress> distinct =
        addresses.stream().filter(each -> !each.isLinkLocalAddress()).distinct().toList();
    return !host.equalsIgnoreCase("localhost")
        && distinct.size() > distinct.stream().map(InetAddress::getClass).distinct().count();
  }
}
