package io.orcastrike.api.internal;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Masks what a server or an exception has said.
 *
 * <p>Besides the tokens that it is given, it recognises JWTs, and the values of fields whose names
 * end in {@code token}, {@code jwt}, {@code api key} or, in JSON, {@code authorization}. A token
 * has no white space, so the message in {@code "token": "is missing"} stays readable.
 */
public final class Tokens {
  /** What takes the place of a token. */
  public static final String MASK = "***";

  /** A regular expression for the end of a field's name. */
  public static final String NAME = "(?i:token|jwt|api[_-]?key)";

  /** A shorter token, as of a stub, would match too much other text. */
  private static final int MIN_LENGTH = 6;

  /** How much of a token is compared. */
  private static final int MAX_LENGTH = 1_000;

  private static final Pattern SPECIAL = Pattern.compile("[^\\w.-]");
  private static final Pattern NAMED = Pattern.compile("(?s).*" + NAME);

  /** The login of a URL, but not the example in a hint. */
  private static final Pattern LOGIN = Pattern.compile("://(?!user:password@)[^/\\s\"<>]+@");

  /** What each of the places needs. Most texts lack it, and are searched only once. */
  private static final Pattern ANY_PLACE = Pattern.compile(NAME + "|eyJ|(?i:authorization)");

  /** In each, group 1 leads up to the token, and group 2 is the token. A text may be cut off. */
  private static final List<Pattern> PLACES =
      Stream.of(
              // JSON, also as the "value" of an object, and JavaScript
              "(NAME[\"']?\\s*+:\\s*+(?:\\{[^{}]{0,200}?\"value\"\\s*+:)?"
                  + "\\s*+\"(?:Bearer )?)((?:[^\\s\"\\\\]++|\\\\.?)++)(?=\"|\\z)",
              "(NAME[\"']?\\s*+:\\s*+'(?:Bearer )?)([^\\s']++)(?='|\\z)",
              // each string of a JSON list, but not a word such as "invalid"
              "((?:NAMEs?\"\\s*+:\\s*+\\[|\\G(?!\\A)\"\\s*+,)\\s*+\"(?:Bearer )?)"
                  + "(?=[^\\s\"]{0,200}?(?:[\\d*]|[A-Za-z]{16}))([^\\s\"]++)(?=\"|\\z)",
              // a JSON number, but not a small count
              "(NAME\"\\s*+:\\s*+)(\\d{6,}+)",
              // JSON within a JSON string
              "(NAME\\\\\"\\s*+:\\s*+\\\\\")([^\\s\"\\\\]++)",
              // a header in JSON, as in a socket's login, but not a word such as "declined"
              "((?i:authorization)\\\\?[\"']?\\s*+:[\\s\\[]*+\\\\?[\"'](?:(?i:Bearer|Basic) "
                  + "|(?:\\w{1,20} )?(?=[^\\s\"']{0,200}?(?:[\\d*]|[A-Za-z]{16}))))"
                  + "((?:[^\\s\"'\\\\]++|\\\\[^\"'])++)(?=\\\\?(?:[\"']|\\z))",
              // XML
              "(<[\\w:.-]{0,60}?NAME(?:\\s[^<>]{0,500})?(?<!/)>\\s*+(?:<!\\[CDATA\\[)?)"
                  + "([^\\s<\\]]++)(?=\\s*+(?:<|]|\\z))",
              // a field or a meta element of HTML, and a part of a multipart form
              "(NAME[\"']?\\s[^<>]{0,100}?(?:value|content)=[\"'])([^\\s\"'<>]++)(?=[\"']|\\z)",
              "(NAME\"\\r\\n\\r\\n)(\\S++)(?=\\r\\n--|\\z)",
              // a query, a form, a cookie or an attribute, but not the {placeholder} of a path
              "(NAME(?:=[\"']?|%3D))([^\\s\"'&<>;{}]++)",
              // a JWT, in which a secret may already be masked
              "((?<![A-Za-z])|(?<=%\\w\\w))(eyJ[\\w.*-]++)")
          .map(place -> Pattern.compile(place.replace("NAME", NAME)))
          .toList();

  private Tokens() {}

  /** Tells whether a header, a parameter or a JSON pointer has the name of a token. */
  public static boolean isName(String name) {
    return NAMED.matcher(name).matches();
  }

  /** Returns the tokens in a text, as they are written there. */
  public static Stream<String> find(String text) {
    return placesFor(text).stream()
        .flatMap(place -> place.matcher(text).results())
        .map(at -> at.group(2));
  }

  /** Tells whether a header of this name holds a token. */
  public static boolean isHeader(String name) {
    return name.toLowerCase(Locale.ROOT).endsWith("authorization") || isName(name);
  }

  /** Returns the token in a header, without a scheme such as Bearer; empty for other headers. */
  public static Optional<String> inHeader(String name, String value) {
    return isHeader(name) ? Optional.of(value.substring(value.indexOf(' ') + 1)) : Optional.empty();
  }

  /**
   * Masks a text for output: first secrets and known tokens, then whatever looks like a token or is
   * the login of a URL. A pattern may match only a part of a secret, whose rest could then no
   * longer be recognised. For the same reason, shorten the text only afterwards.
   *
   * @param secrets masks the test's secrets
   */
  public static String mask(String text, UnaryOperator<String> secrets, List<String> known) {
    String masked = maskExact(text, secrets, known);
    for (Pattern place : placesFor(masked)) {
      masked = place.matcher(masked).replaceAll("$1" + MASK);
    }
    return masked.contains("@") ? LOGIN.matcher(masked).replaceAll("://" + MASK + "@") : masked;
  }

  private static List<Pattern> placesFor(String text) {
    return ANY_PLACE.matcher(text).find() ? PLACES : List.of();
  }

  /** Masks only secrets and known tokens, in a text that will pass {@link #mask} later. */
  public static String maskExact(String text, UnaryOperator<String> secrets, List<String> known) {
    String masked = secrets.apply(text);
    if (known.isEmpty()) {
      return masked;
    }
    // A token may contain a secret, which is now masked within it.
    return replace(masked.contains(MASK) ? known.stream().map(secrets) : known.stream(), masked);
  }

  /** Replaces the longest first, in case one token contains another. */
  private static String replace(Stream<String> tokens, String text) {
    return tokens
        .filter(token -> mayHold(text, token))
        .distinct()
        .sorted(Comparator.comparingInt(String::length).reversed())
        .reduce(
            text,
            (rest, token) -> pattern(token).matcher(rest.replace(token, MASK)).replaceAll(MASK));
  }

  /** A cheap test: the text is long enough, and has the token's start if nothing escapes that. */
  public static boolean mayHold(String text, String token) {
    if (token.length() < MIN_LENGTH || text.length() < Math.min(token.length(), MAX_LENGTH)) {
      return false;
    }
    int plain = 0;
    while (plain < MIN_LENGTH
        && token.charAt(plain) < 128
        && Character.isLetterOrDigit(token.charAt(plain))) {
      plain++;
    }
    return text.contains(token.substring(0, plain));
  }

  /** Matches a token whose special characters may be escaped for a URL, JSON or HTML. */
  private static Pattern pattern(String token) {
    String start = token.substring(0, Math.min(token.length(), MAX_LENGTH));
    String escaped = SPECIAL.matcher(start).replaceAll(Tokens::encodings).replace(".", "\\.");
    return Pattern.compile(start.equals(token) ? escaped : escaped + "[^\\s\"'&<]*+");
  }

  /** The group is atomic, or each plus sign would double the work. */
  private static String encodings(MatchResult special) {
    String hex = Integer.toHexString(special.group().codePointAt(0));
    return Matcher.quoteReplacement(
        "(?>(?i)%(?:25)?HEX|\\\\u0*HEX|&#?\\w+;|\\\\?\\x{HEX}|[ +])".replace("HEX", hex));
  }
}
