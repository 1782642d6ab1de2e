package io.orcastrike.importer.internal.correlate;

import io.orcastrike.api.internal.SecretNames;
import io.orcastrike.importer.internal.read.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Recognises credentials by their names and by their values. */
public final class Secrets {
  private static final int MIN_KEY_LENGTH = 12;
  private static final int MIN_PATH_KEY_LENGTH = 20;
  private static final int MAX_SHOWN_LENGTH = 200;

  /** Anything longer is data, such as an image in Base64. */
  private static final int MAX_KEY_LENGTH = 256;

  // These match a name as lower-case words, each with a space before it.
  private static final Pattern MAYBE_KEY =
      Pattern.compile(".*(key| sig|signature|session| sid| app ?id|secret .*|token .*| auth .*)");
  private static final Pattern NOT_A_KEY =
      Pattern.compile(
          ".*( u?u?ids?|hash|sha ?\\d*|md ?5|digest|checksum|etag|match|cursor|after|before|nonce"
              + "|state|challenge|version|commit|ref|agent)");
  private static final Pattern LOGIN_COOKIE =
      Pattern.compile(".*(sess|sid\\b|auth|login|remember).*");

  private static final String JWT = "eyJ[\\w-]{8,}+\\.[\\w-]*+\\.[\\w.-]*+";
  private static final Pattern KNOWN_KEY =
      Pattern.compile(
          JWT
              + "|([sr]k[-_]|gh[pousr]_|github_pat_|glpat-|xox[a-z]-|AIza|hf_)(?=.*\\d)[\\w-]{16,}"
              + "|A[KS]IA[A-Z0-9]{16}|(?s)-----BEGIN [A-Z ]*PRIVATE KEY.*");
  private static final Pattern LONG_RUN = Pattern.compile("[A-Za-z0-9]{20,}");

  /** After a name: {@code <name>value</name>}, also with attributes or CDATA. */
  private static final String XML_VALUE =
      "(?:\\s[^<>]{0,200})?>(?:<!\\[CDATA\\[)?+([^<\\s][^<]*?)(?:]]>)?<";

  /** After a name: {@code "name": "value"} or {@code name = 'value'}. */
  private static final String QUOTED_VALUE =
      "[\"']?\\s*[:=]\\s*(?:\"((?:[^\"\\\\]++|\\\\.)++)|'([^']++))";

  /** After a name: {@code name=value}, as in a query or a cookie. */
  private static final String FORM_VALUE = "=([^&\\s\"';]++)";

  /**
   * After a name: {@code name: value} to the end of the line, unless the name or the value is a
   * GraphQL variable such as {@code $id}.
   */
  private static final String REST_OF_LINE =
      "(?<!\\$\\w{1,40}) ?[:=] +(?!\\$\\w+\\s*(?:[,)]|(?m:$)))([^\\s\"'{\\[].{0,200}?) *(?m:$)";

  /** After a URL's scheme: the password between the user's name and the host. */
  private static final String URL_PASSWORD = "://[^/:@\\s]*+:(?<login>[^/@\\s]++)@";

  /** Matches a name within a text. A lookahead captures its value, in one of the forms above. */
  private static final Pattern NAMED =
      Pattern.compile(
          "(?<![\\w-])(?<name>[\\w-]++)(?="
              + String.join("|", XML_VALUE, QUOTED_VALUE, FORM_VALUE, REST_OF_LINE, URL_PASSWORD)
              + ")");

  private static final Pattern TOKEN = Pattern.compile(JWT + "|[\\w-]{16,}+");

  private Secrets() {}

  /** Tells whether a value is a key, a token, a one-time code, or the number or code of a card. */
  public static boolean isKey(Field field) {
    String words = words(field.name());
    String value = field.value();
    if (SecretNames.isKey(field.name())
        || SecretNames.isCardOrCode(field.name())
        || isKnownKey(value)) {
      return true;
    }
    if (SecretNames.isDescription(field.name())) {
      return false;
    }
    return MAYBE_KEY.matcher(words).matches()
        ? isOpaque(value)
        : !NOT_A_KEY.matcher(words).matches()
            && (isRandom(value) || SecretNames.isCardNumber(value));
  }

  /** Tells whether a value has the form of a JWT or of a well-known service's key. */
  private static boolean isKnownKey(String value) {
    return KNOWN_KEY.matcher(value).matches();
  }

  /** Tells whether a segment is a key, as in a webhook. Hexadecimal ones elsewhere are ids. */
  static boolean isKeyInPath(String before, String segment) {
    if (isKnownKey(segment)) {
      return true;
    }
    return Names.end(before).matches("(?i).*(hook.*/|/services/T\\w+/B\\w+/|/bot\\d+:)")
        ? segment.length() >= MIN_PATH_KEY_LENGTH && Tokens.isGenerated(segment)
        : isRandom(segment) && segment.matches("(?=.*[a-z]).*[A-Z].*");
  }

  /** Returns the start of a path for comments and messages, without the keys in it. */
  static String masked(String path) {
    StringBuilder masked = new StringBuilder();
    for (String piece : path.splitWithDelimiters("[/:]", -1)) {
      if (masked.length() + piece.length() > MAX_SHOWN_LENGTH) {
        return masked + "…";
      }
      masked.append(isKeyInPath(masked.toString(), piece) ? "***" : piece);
    }
    return masked.toString();
  }

  /** Tells whether a cookie may hold a login, as any opaque value but an analytics id may. */
  static boolean isLoginCookie(Field cookie) {
    return LOGIN_COOKIE.matcher(words(cookie.name())).matches()
        || (isOpaque(cookie.value()) && !cookie.name().matches("_(ga|gid|gcl|fbp|hj|pk_).*"));
  }

  private static boolean isOpaque(String value) {
    return value.length() >= MIN_KEY_LENGTH
        && value.matches("(?=.*(\\d|[A-Z].*[A-Z].*[A-Z]))[\\w+/=%.:|~-]+")
        && !value.matches(".*(://.*|\\.[a-z]{2,4})");
  }

  private static boolean isRandom(String value) {
    return value.length() <= MAX_KEY_LENGTH
        && value.matches("\\w[\\w+/-]*=*")
        && LONG_RUN
            .matcher(value)
            .results()
            .anyMatch(
                run ->
                    run.group().matches("(?=(.*\\d){3})(?=.*[a-z])(?=.*[A-Z]).*")
                        || run.group().matches("(?=.*\\d)(?=.*\\D).{32,}"));
  }

  /** Returns a name as lower-case words, each with a space before it. */
  static String words(String name) {
    return (" " + name.replaceAll("(?<=[a-z])(?=[A-Z])|(?<=[A-Za-z])(?=\\d)", " "))
        .toLowerCase(Locale.ROOT)
        .replaceAll("[^a-z0-9]+", " ")
        .stripTrailing();
  }

  /** Returns the credentials within a text, and the other words that are as long as a token. */
  static List<Span> candidates(String text) {
    List<Span> spans = new ArrayList<>();
    Matcher named = NAMED.matcher(text);
    int from = 0;
    for (int at = 0; named.find(at); ) {
      int group = named.groupCount(); // the value is in the last group that matched
      while (named.group(group) == null) {
        group--;
      }
      String name = named.group("login") == null ? named.group("name") : "password";
      Field field = new Field(name, named.group(group));
      at = named.end();
      if (SecretNames.isPassword(name) || isKey(field)) {
        addTokens(text, from, named.start(group), spans);
        spans.add(new Span(field, named.start(group), named.end(group)));
        from = named.end(group);
        at = from;
      }
    }
    addTokens(text, from, text.length(), spans);
    return spans;
  }

  private static void addTokens(String text, int from, int to, List<Span> spans) {
    for (Matcher token = TOKEN.matcher(text).region(from, to); token.find(); ) {
      String value = token.group();
      if (isKnownKey(value) || value.chars().anyMatch(Character::isDigit)) {
        String name = isKnownKey(value) ? "token" : "id";
        spans.add(new Span(new Field(name, value), token.start(), token.end()));
      }
    }
  }
}
