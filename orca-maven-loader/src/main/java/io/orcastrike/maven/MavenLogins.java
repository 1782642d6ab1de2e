package io.orcastrike.maven;

import io.orcastrike.maven.RepositoryError.Kind;
import io.orcastrike.spi.TestNotFoundException;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.maven.settings.Server;
import org.apache.maven.settings.Settings;
import org.codehaus.plexus.util.xml.Xpp3Dom;
import org.eclipse.aether.ConfigurationProperties;
import org.eclipse.aether.RepositorySystemSession.SessionBuilder;
import org.eclipse.aether.repository.Authentication;
import org.eclipse.aether.repository.Proxy;
import org.eclipse.aether.util.repository.AuthenticationBuilder;
import org.eclipse.aether.util.repository.DefaultAuthenticationSelector;
import org.eclipse.aether.util.repository.DefaultProxySelector;
import org.jspecify.annotations.Nullable;

/**
 * The servers and proxies of Maven's settings. Withholds the secrets that the settings left
 * unresolved, and explains what follows.
 */
final class MavenLogins {
  // Both are narrower than Maven's syntax, since a plain password may contain braces.
  private static final Pattern VARIABLE =
      Pattern.compile("\\$\\{env\\.[^}]+}|(?<!\\S)\\$\\{[\\w.-]+}$");
  private static final Pattern ENCRYPTED =
      Pattern.compile("\\{(\\[\\w+=.*].*|[A-Za-z0-9+/]{16,}=*)}");

  private record Cause(Kind kind, String text) {}

  private final DefaultAuthenticationSelector servers = new DefaultAuthenticationSelector();
  private final DefaultProxySelector proxies = new DefaultProxySelector();
  private final Map<String, Object> properties = new HashMap<>();

  // By the id of a server, or the host and port of a proxy.
  private final Map<String, Cause> causes = new HashMap<>();

  MavenLogins(Settings settings) throws TestNotFoundException {
    for (Server each : settings.getServers()) {
      if (each.getConfiguration() instanceof Xpp3Dom configuration) {
        addHeaders(each.getId(), configuration.getChild("httpHeaders"));
        addTimeout(
            each.getId(),
            ConfigurationProperties.CONNECT_TIMEOUT,
            configuration.getChild("connectTimeout"));
        addTimeout(
            each.getId(),
            ConfigurationProperties.REQUEST_TIMEOUT,
            configuration.getChild("requestTimeout"));
      }
      servers.add(each.getId(), login(each.getId(), each.getUsername(), each.getPassword()));
    }
    for (var each : settings.getProxies()) {
      Authentication login =
          login(each.getHost() + ":" + each.getPort(), each.getUsername(), each.getPassword());
      proxies.add(
          new Proxy(each.getProtocol(), each.getHost(), each.getPort(), login),
          each.getNonProxyHosts());
    }
  }

  void addTo(SessionBuilder session) {
    session.setAuthenticationSelector(servers).setProxySelector(proxies);
    properties.forEach(session::setConfigProperty);
  }

  /** Headers carry tokens, so an unresolved one is withheld too. */
  private void addHeaders(String id, @Nullable Xpp3Dom element) throws TestNotFoundException {
    if (element != null) {
      Map<String, String> headers = new HashMap<>();
      for (Xpp3Dom each : element.getChildren("property")) {
        if (each.getChild("name") == null || each.getChild("value") == null) {
          throw invalid(id, element);
        }
        headers.put(each.getChild("name").getValue(), each.getChild("value").getValue());
      }
      headers.values().removeIf(value -> note(id, value));
      properties.put(ConfigurationProperties.HTTP_HEADERS + "." + id, headers);
    }
  }

  private void addTimeout(String id, String key, @Nullable Xpp3Dom element)
      throws TestNotFoundException {
    if (element != null) {
      try {
        properties.put(key + "." + id, Integer.valueOf(element.getValue()));
      } catch (NumberFormatException _) {
        throw invalid(id, element);
      }
    }
  }

  private static TestNotFoundException invalid(String id, Xpp3Dom element) {
    return MavenSettings.unreadable("<%s> of the server %s".formatted(element.getName(), id));
  }

  /** An unresolved user name is only noted, since a server may ignore the name beside a token. */
  private @Nullable Authentication login(
      String of, @Nullable String user, @Nullable String password) {
    note(of, user);
    return note(of, password)
        ? null
        : new AuthenticationBuilder().addUsername(user).addPassword(password).build();
  }

  /** Tells whether a secret is unresolved, and notes why. */
  private boolean note(String of, @Nullable String secret) {
    if (secret == null) {
      return false;
    }
    Matcher variable = VARIABLE.matcher(secret);
    if (variable.find()) {
      causes.put(of, new Cause(Kind.UNSET, variable.group() + " is not set"));
    } else if (ENCRYPTED.matcher(secret).find()) {
      causes.put(of, new Cause(Kind.ENCRYPTED, "the password cannot be decrypted"));
    } else {
      return false;
    }
    return true;
  }

  /** Adds the cause to a refusal, and to "not found", by which some repositories hide files. */
  RepositoryError explain(RepositoryError error) {
    Proxy proxy = error.repository().getProxy();
    Cause cause =
        switch (error.kind()) {
          case DENIED, MISSING -> causes.get(error.repository().getId());
          case PROXY -> proxy == null ? null : causes.get(proxy.getHost() + ":" + proxy.getPort());
          default -> null;
        };
    if (cause == null) {
      return error;
    }
    Kind kind = error.kind() == Kind.MISSING ? Kind.HIDDEN : cause.kind();
    return new RepositoryError(error.repository(), kind, error.text() + "; " + cause.text());
  }
}
