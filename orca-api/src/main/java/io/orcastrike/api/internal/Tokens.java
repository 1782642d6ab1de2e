package io.orcastrike.api.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Masks what a server or an exception has said.
 *
 * <p>Besides the tokens that it is given, it recognises JWTs, {@linkplain QueryKeys keys in
 * queries}, and the values of fields that have a {@linkplain SecretNames secret's name}. Here a
 * token is any such value, a password too. A message in such a field, as in {@code "token": "is
 * missing"}, stays readable.
 */
public final class Tokens {
  /** What takes the place of a token. */
  public static final String MASK = "***";

  /** A shorter token, as of a stub, would match too much other text. */
  private static final int MIN_LENGTH = 6;

  /** How much of a token is compared. */
  private static final int MAX_LENGTH = 1_000;

  private static final Pattern SPECIAL = Pattern.compile("[^\\w.-]");
  private static final Pattern WORD =
      Pattern.compile("(?s).{1,5}|[A-Z]?[a-z]{1,10}|[A-Z]{1,10}|\\d{1,8}");

  private static final Pattern SYMBOL = Pattern.compile("[A-Za-z]{1,5}");

  /** A name, and what separates it from a value. */
  private static final String LEAD = "(?<![\\w-])([\\w-]++)((?:[\\s\"'\\\\:=>\\[\\]]|%3D){1,10}+)";

  /** The names under which validators repeat what they were given. */
  private static final Pattern INPUT = Pattern.compile("(?i).*(?:input|value)|was");

  /** The login of a URL, but not the example in a hint. */
  private static final Pattern LOGIN = Pattern.compile("://(?!user:password@)[^/\\s\"<>]+@");

  /** A JWT, in which a secret may already be masked. */
  private static final Pattern JWT = Pattern.compile("(?:(?<![A-Za-z])|(?<=%\\w\\w))eyJ[\\w.*-]++");

  private Tokens() {}

  /**
   * Tells whether a header, a field or a JSON pointer has the name of a token. That of a page
   * counts too, since it may hold anything.
   */
  public static boolean isName(String name) {
    return SecretNames.isSecret(name) || endsInToken(name);
  }

  /** Tells whether a header or a field holds a token. */
  public static boolean isSecret(String name, String value) {
    return (SecretNames.isSecret(name) && SecretNames.isSecret(name, value)) || endsInToken(name);
  }

  private static boolean endsInToken(String name) {
    return name.regionMatches(true, name.length() - "token".length(), "token", 0, "token".length());
  }

  /**
   * Tells whether a secret could as well be ordinary text, as {@code test} or {@code 123456} could.
   */
  public static boolean isWord(String secret) {
    return WORD.matcher(secret).matches();
  }

  /**
   * Returns the tokens in a text that a client has sent, as they are written there. A card's number
   * is also returned as digits alone.
   */
  public static Stream<String> find(String text) {
    Stream<String> named =
        SecretField.in(text).stream()
            .map(SecretField::value)
            .flatMap(
                each ->
                    SecretNames.isCardNumber(each)
                        ? Stream.of(each, each.replaceAll("\\D", ""))
                        : Stream.of(each));
    return text.contains("eyJ")
        ? Stream.concat(named, JWT.matcher(text).results().map(MatchResult::group))
        : named;
  }

  /**
   * Returns the token in a header, without a scheme such as Bearer; empty for other headers, and
   * for a password that is a word.
   */
  public static Optional<String> inHeader(String name, String value) {
    boolean isToken = isSecret(name, value) && !(isWord(value) && SecretNames.isPassword(name));
    return isToken ? Optional.of(value.substring(value.indexOf(' ') + 1)) : Optional.empty();
  }

  /** Returns the token of an Authorization header, and the password or key that it encodes. */
  public static List<String> inAuthorization(String authorization) {
    String token = authorization.substring(authorization.indexOf(' ') + 1);
    try {
      String pair = new String(Base64.getDecoder().decode(token), UTF_8);
      return authorization.startsWith("Bearer ") || !pair.contains(":")
          ? List.of(token)
          : List.of(token, pair.substring(pair.indexOf(':') + 1));
    } catch (IllegalArgumentException _) {
      return List.of(token); // it is not Base64
    }
  }

  /**
   * Masks a text for output: first secrets and known tokens, then whatever looks like a token or is
   * the login of a URL. A pattern may match only a part of a secret, whose rest could then no
   * longer be recognised. For the same reason, shorten the text only afterwards.
   *
   * @param secrets masks the test's secrets
   */
  public static String mask(String text, UnaryOperator<String> secrets, List<String> known) {
    return maskPatterns(maskExact(text, secrets, known), _ -> false);
  }

  /**
   * As {@link #mask}, for the name of a request. A few letters stay after a bare {@code token=},
   * since they are rather a symbol that tells two requests apart, as in {@code /quote?token=ETH}.
   */
  public static String maskName(String name, UnaryOperator<String> secrets) {
    return maskPatterns(
        secrets.apply(name),
        it -> it.name().equalsIgnoreCase("token") && SYMBOL.matcher(it.value()).matches());
  }

  private static String maskPatterns(String text, Predicate<SecretField> isSymbol) {
    List<SecretField> fields = new ArrayList<>(SecretField.in(text));
    fields.removeIf(it -> it.isMessage() || isTooShortForToken(it) || isSymbol.test(it));
    String masked = SecretField.mask(text, fields);
    masked = masked.contains("eyJ") ? JWT.matcher(masked).replaceAll(MASK) : masked;
    return masked.contains("@") ? LOGIN.matcher(masked).replaceAll("://" + MASK + "@") : masked;
  }

  /** A name such as {@code passwordToken} may hold a password, which is hidden however short. */
  private static boolean isTooShortForToken(SecretField field) {
    return field.value().length() == 1
        && endsInToken(field.name())
        && !SecretNames.isPassword(field.name());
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

  /**
   * As {@link #maskExact}, and also masks the values that were given or sent under a secret's name.
   * One that is a {@linkplain #isWord word} is masked only where it seems to be that value.
   */
  public static String maskNamed(
      String text, UnaryOperator<String> secrets, List<String> known, Collection<String> named) {
    if (named.isEmpty()) {
      return maskExact(text, secrets, known);
    }
    Stream<String> exact =
        Stream.concat(known.stream(), named.stream().filter(each -> !isWord(each)));
    return named.stream()
        .filter(each -> isWord(each) && text.contains(each))
        .distinct()
        .reduce(maskExact(text, secrets, exact.toList()), Tokens::replaceWord);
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

  /**
   * Replaces a word where it follows a secret's name, or is a rejected input. A longer word is also
   * replaced wherever it stands alone, unless it is itself such a name, as {@code secret} is.
   */
  private static String replaceWord(String text, String word) {
    String whole = Pattern.quote(word) + "(?![\\w/-]|\\.\\w)";
    String masked =
        Pattern.compile(LEAD + whole)
            .matcher(text)
            .replaceAll(
                at ->
                    isName(at.group(1)) || INPUT.matcher(at.group(1)).matches()
                        ? "$1$2" + MASK
                        : "$0");
    return word.length() < MIN_LENGTH || isName(word)
        ? masked
        : masked.replaceAll("(?<![\\w/.-])" + whole, MASK);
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

  /**
   * The group is atomic, or each plus sign would double the work. JSON within a JSON string has up
   * to three backslashes before a character, but a backslash must not take those of the next one.
   */
  private static String encodings(MatchResult special) {
    String hex = Integer.toHexString(special.group().codePointAt(0));
    return Matcher.quoteReplacement(
        "(?>(?i)%(?:25)?HEX|\\\\{1,2}u0*HEX|&#?\\w+;|\\\\{0,MAX}\\x{HEX}|[ +])"
            .replace("MAX", special.group().equals("\\") ? "1" : "3")
            .replace("HEX", hex));
  }
}
