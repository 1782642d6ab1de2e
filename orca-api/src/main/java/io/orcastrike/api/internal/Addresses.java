package io.orcastrike.api.internal;

import java.util.Comparator;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Hides the parts of an address that may hold a credential: user, password, query and fragment.
 *
 * <p>The address may be malformed, as when a password contains {@code /}, {@code ?} or {@code @}
 * without percent-encoding. In doubt, too much is hidden.
 */
public final class Addresses {
  private static final String MASK = "***";

  /** A scheme may have a prefix, as in {@code elasticsearch:https://}. */
  private static final Pattern PARTS =
      Pattern.compile("(?s)((?:[\\w+.-]+:){0,2}//|)([^?#]*)([?#].*|)");

  private static final Pattern HOST_AND_PATH =
      Pattern.compile("(?s)(?:\\[[^]]*]|[^:/]*)(?::\\d+)?/.*");

  /** A path, perhaps after a host with a dot. Any {@code @} in it is part of the path. */
  private static final Pattern WITHOUT_LOGIN =
      Pattern.compile("(?s)(?:file:|[^:/@.]*\\.[^:/@]*(?::\\d+)?)?/.*");

  private static final Pattern LOGIN_IN_TEXT = Pattern.compile("(?<=://)[^/\\s]*@");

  /**
   * The login of a URL, even if its password has a slash or a blank, or Oracle's {@code
   * user/password}.
   */
  private static final Pattern LOGIN =
      Pattern.compile(
          "(?<=://)(?:[^/\\s]+|[^/:@\\[\\s]*:(?!\\d+[/,;\\s])[^@]+)(?=@)"
              + "|(?i)(?<=jdbc:oracle:\\w{3,4}:)[^@].*(?=@)");

  /** An option of a query, or one of those that semicolons separate and braces may quote. */
  private static final Pattern OPTION =
      Pattern.compile(
          "(?<=[?&;])([\\w.-]{1,100}+)=(?=((?<=[?&][\\w.-]{1,100}=)[^&]+|\\{.*}|[^;]+))");

  private static final Pattern SERVER =
      Pattern.compile(
          "(?s)((?:[\\w+.-]+:){1,2}//)([^/?#;]*@)?"
              + "((?:(?:\\[[\\w:.%]*+]|[\\w.-]++)(?::\\d++)?,?)++)([/?#;][^@]*|)");

  private static final Pattern SCHEME = Pattern.compile("[\\w+.-]+:(?:(?:[\\w+.-]+:)?//)?");

  private Addresses() {}

  /** Returns an address or a path with a masked login, and without query and fragment. */
  public static String shown(String address) {
    return hide(address, false);
  }

  /**
   * Returns an address as {@link #shown} does, but with a mask for its query or fragment, which may
   * be the reason for rejecting it: {@code https://***@shop/orders?***}.
   */
  public static String rejected(String address) {
    return hide(address, true);
  }

  /**
   * Returns only the scheme, hosts and ports of an address whose form is unknown, and whose path
   * may therefore be a secret: {@code chat:https://hooks.example/***}.
   */
  public static String serverOnly(String address) {
    Matcher parts = SERVER.matcher(address);
    if (!parts.matches()) {
      Matcher scheme = SCHEME.matcher(address);
      return (scheme.lookingAt() ? scheme.group() : "") + MASK;
    }
    String rest = parts.group(4);
    return parts.group(1)
        + (parts.group(2) == null ? "" : MASK + "@")
        + parts.group(3)
        + (rest.length() <= 1 ? rest : rest.charAt(0) + MASK);
  }

  /** Masks the login of every URL in a text. */
  public static String maskLogins(String text) {
    return LOGIN_IN_TEXT.matcher(text).replaceAll(MASK + "@");
  }

  /**
   * Masks the logins, passwords and keys of the URLs in a parameter's value, and keeps the rest.
   */
  public static String maskPasswords(String value) {
    return LOGIN.matcher(maskOptions(value)).replaceAll(MASK);
  }

  /**
   * Returns what {@link #maskPasswords} masks or has masked, with enough context to tell it from an
   * ordinary word: {@code guest:guest}, {@code password=guest} or {@code guest@}.
   */
  public static List<String> credentials(String value) {
    Stream<String> logins =
        matches(LOGIN, maskOptions(value)).map(login -> login.contains(":") ? login : login + "@");
    return Stream.concat(logins, secretOptions(value)).toList();
  }

  /** Options are masked first, since an {@code @} in one would look like the end of a login. */
  private static String maskOptions(String value) {
    return secretOptions(value)
        .reduce(
            value, (rest, option) -> rest.replace(option, option.split("=", 2)[0] + "=" + MASK));
  }

  /** Returns the longest first, in case one contains another. */
  private static Stream<String> secretOptions(String value) {
    return OPTION
        .matcher(value)
        .results()
        .filter(option -> SecretNames.isSecret(option.group(1), option.group(2)))
        .map(option -> option.group() + option.group(2))
        .sorted(Comparator.comparingInt(String::length).reversed());
  }

  private static Stream<String> matches(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(MatchResult::group);
  }

  private static String hide(String address, boolean marksQuery) {
    Matcher parts = PARTS.matcher(address);
    if (!parts.matches()) {
      throw new IllegalStateException("the address pattern should match any string");
    }
    String scheme = parts.group(1);
    String place = parts.group(2);
    String query = parts.group(3);
    if (query.contains("@") && !HOST_AND_PATH.matcher(place).matches()) {
      return scheme + MASK; // the query may be the rest of a password
    }
    int at = WITHOUT_LOGIN.matcher(place).matches() ? -1 : place.lastIndexOf('@');
    return scheme
        + (at < 0 ? place : MASK + place.substring(at))
        + (marksQuery && !query.isEmpty() ? query.charAt(0) + MASK : "");
  }
}
