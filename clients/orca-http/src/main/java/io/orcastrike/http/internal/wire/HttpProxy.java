package io.orcastrike.http.internal.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.orcastrike.api.internal.BasicAuth;
import io.orcastrike.api.internal.PercentEncoding;
import io.orcastrike.http.internal.socket.AddressSettings;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.ArrayList;
import java.util.List;

/**
 * An HTTP proxy. It forwards requests without TLS, and opens a tunnel for those with TLS, as RFC
 * 9112 (3.2.2) and RFC 9110 (9.3.6) say.
 *
 * <p>Immutable.
 *
 * @param address where it listens
 * @param login the value of {@code Proxy-Authorization}, or empty
 * @param bypass the hosts that are reached without it
 */
public record HttpProxy(Origin address, String login, ProxyBypass bypass) {
  private static final List<String> VARIABLES =
      List.of("HTTPS_PROXY", "https_proxy", "HTTP_PROXY", "http_proxy", "ALL_PROXY", "all_proxy");

  /**
   * Reads a proxy's URL.
   *
   * @param url such as {@code http://proxy.acme.com:3128} or {@code
   *     http://user:password@proxy:3128}
   * @param bypass as in {@code NO_PROXY}
   * @throws IllegalArgumentException if either is invalid; the message has no password in it
   */
  public static HttpProxy of(String url, String bypass) {
    String rule =
        "proxy must be a URL such as http://proxy:3128 or http://user:password@proxy:3128";
    try {
      URI parts = new URI(url);
      String authority = parts.getRawAuthority();
      if (authority == null || !"http".equalsIgnoreCase(parts.getScheme())) {
        throw new IllegalArgumentException(rule);
      }
      // URI.getUserInfo() is null if the host has an underscore.
      int at = authority.lastIndexOf('@');
      if (at < 0 && url.contains("@")) {
        throw new URISyntaxException(url, "the login contains a delimiter");
      }
      return new HttpProxy(
          Origin.of("http", authority.substring(at + 1)),
          at < 0 ? "" : login(authority.substring(0, at)),
          new ProxyBypass(bypass));
    } catch (URISyntaxException _) {
      throw new IllegalArgumentException(
          rule
              + "; percent-encode special characters, such as %40 for @"); // e may quote a password
    }
  }

  /**
   * Returns advice to append to the error of a client without a proxy, if the environment names
   * one; otherwise nothing. It omits the variable's value, which may hold a password.
   */
  static String advice() {
    return VARIABLES.stream()
        .filter(name -> !System.getenv().getOrDefault(name, "").isBlank())
        .findFirst()
        .map("; call proxy(...) to use %s"::formatted)
        .orElse("");
  }

  /** Tells whether the client itself looks up a host, at least for one port. */
  public boolean leavesLookup(String host) {
    return host.equals(AddressSettings.withoutDot(address.host())) || bypass.includesHost(host);
  }

  private static String login(String userInfo) {
    String pair = userInfo.contains(":") ? userInfo : userInfo + ":";
    return BasicAuth.header(PercentEncoding.decode(pair, UTF_8).getBytes(UTF_8));
  }

  /** Returns a request as it is sent to the proxy: with the whole URL, and its login. */
  WireRequest forwarded(WireRequest request, Origin to) {
    String url = "http://" + to.authority() + request.target();
    return new WireRequest(request.method(), url, withLogin(request.fields()), request.body());
  }

  /** Returns the request for a tunnel. */
  byte[] tunnel(Origin to) {
    return new WireRequest(
            "CONNECT", to.toString(), withLogin(List.of("Host", to.toString())), null)
        .head();
  }

  private List<String> withLogin(List<String> fields) {
    List<String> all = new ArrayList<>(fields);
    if (!login.isEmpty()) {
      all.addAll(List.of("Proxy-Authorization", login));
    }
    return all;
  }

  /** Returns where it listens; the login is secret. */
  @Override
  public String toString() {
    return address.toString();
  }
}
