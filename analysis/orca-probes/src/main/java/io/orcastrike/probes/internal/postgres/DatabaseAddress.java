package io.orcastrike.probes.internal.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A database and its login. The driver quotes URLs in its log and errors, so it gets the query as
 * properties.
 *
 * <p>Immutable.
 */
public final class DatabaseAddress {
  private static final String SCHEME = "jdbc:postgresql://";
  private static final Pattern URL =
      Pattern.compile(
          SCHEME
              + "((?:(?:\\[[\\w:.%]++]|[\\w.-]++)(?::\\d{1,5})?,?)++/[^/?#@;&=\\s]*)"
              + "(?:\\?((?:[^%]|%\\p{XDigit}{2})*+))?");

  /** As in {@code user=ann;password=…}. Errors of the driver and the server quote such values. */
  private static final Pattern STRAY_PASSWORD = Pattern.compile("(?i)=[^&]*password=");

  /** Read-only, and with a time limit on either side. */
  private static final String OPTIONS =
      " -c default_transaction_read_only=on -c statement_timeout=3s";

  /**
   * Names only what the database's owner cannot create or replace. As the driver's property it
   * applies before the first statement, and overrides the settings of the database and the user.
   */
  private static final String SEARCH_PATH = "pg_catalog,pg_temp";

  /** Ignores a default role of the database or the user. A role in the URL still applies. */
  private static final String OWN_ROLE = "-c role=none ";

  private static final String TIMEOUT_SECONDS = "5";

  private final String source;
  private final Map<String, String> properties;

  private DatabaseAddress(String source, Map<String, String> properties) {
    this.source = source;
    this.properties = Map.copyOf(properties);
  }

  /** Parses a JDBC URL. An error does not quote it, since it may hold a password anywhere. */
  public static DatabaseAddress parse(String url) {
    Matcher parts = URL.matcher(url);
    if (!parts.matches() || STRAY_PASSWORD.matcher(url).find()) {
      throw new IllegalArgumentException(
          "a database's URL must have the form jdbc:postgresql://HOST:PORT/DATABASE, with an"
              + " optional percent-encoded query; put the login in ORCA_DATABASE_USER and"
              + " ORCA_DATABASE_PASSWORD");
    }
    Map<String, String> properties = new HashMap<>();
    if (parts.group(2) != null) {
      for (String property : parts.group(2).split("&", -1)) {
        String[] pair = property.split("=", 2);
        properties.put(pair[0], pair.length == 1 ? "" : URLDecoder.decode(pair[1], UTF_8));
      }
    }
    return new DatabaseAddress(parts.group(1), properties);
  }

  /** Returns a copy with another login. */
  public DatabaseAddress withLogin(String user, String password) {
    Map<String, String> all = new HashMap<>(properties);
    all.put("user", user);
    all.put("password", password);
    return new DatabaseAddress(source, all);
  }

  /** Returns the URL without its query. */
  public String url() {
    return SCHEME + source;
  }

  /** Returns the password, if there is one. */
  public List<String> secrets() {
    String password = properties.get("password");
    return password == null ? List.of() : List.of(password);
  }

  /** Returns host, port and database. */
  String source() {
    return source;
  }

  Connection connect() throws SQLException {
    Properties all = new Properties();
    all.putAll(properties);
    all.setProperty("ApplicationName", "orca");
    all.setProperty("options", OWN_ROLE + properties.getOrDefault("options", "") + OPTIONS);
    all.setProperty("currentSchema", SEARCH_PATH);
    all.setProperty("connectTimeout", TIMEOUT_SECONDS);
    all.setProperty("socketTimeout", TIMEOUT_SECONDS);
    return DriverManager.getConnection(url(), all);
  }
}
