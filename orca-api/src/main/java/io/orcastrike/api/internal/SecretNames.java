package io.orcastrike.api.internal;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The names that say that their value is a secret, such as {@code DB_PASSWORD}, {@code apiKey} or
 * {@code cvv}. The same list serves parameters, the fields of requests and responses, and the
 * importer. A name that only describes a secret, such as {@code passwordLength}, is not among them.
 */
public final class SecretNames {
  // Names are written as NameWords has them. Those of "whole words" must not end another word.
  private static final List<String> PASSWORDS =
      words("password passwort passwd passwt passphrase passcode");
  private static final List<String> WHOLE_WORDS_FOR_PASSWORDS = words("pw pin");
  private static final List<String> KEYS =
      words(
          """
          token secret credential credentials authorization authorizationheader jwt bearer cookie
          sessid sessionid apikey accesskey accountkey appkey authkey clientkey encryptionkey
          hmackey licensekey masterkey privatekey refreshkey securitykey sessionkey signingkey
          sshkey subscriptionkey
          """);
  private static final List<String> WHOLE_WORDS_FOR_KEYS = words("auth authheader");
  private static final List<String> CARDS_AND_CODES =
      words(
          """
          cardnumber cardnum cardno creditcard debitcard card[number card][number cvv cvc cardcode
          securitycode verificationcode onetimecode mfacode 2facode twofactorcode smscode
          """);
  private static final List<String> WHOLE_WORDS_FOR_CARDS_AND_CODES =
      words("ccnumber ccnum ccno csc otp totp hotp");

  /** What may follow a secret's name, up to three times, besides a number. */
  private static final List<String> QUALIFIERS =
      words(
          """
          key value code confirm confirmation repeat again admin dev test qa staging prod production
          """);

  private static final int MAX_QUALIFIERS = 3;
  private static final int MIN_KEY_LENGTH = 16;

  /** The end of a name such as {@code pin_confirmation_field}. */
  private static final Pattern CONFIRMATION = Pattern.compile("(?i)[_. -]?confirm\\w*+]?$");

  /** The last words of names that say something about a secret, such as {@code passwordLength}. */
  private static final List<String> FACTS =
      words(
          """
          type hint length size count limit policy strength required enabled url uri name username
          filename file path folder rate ratio share percent weight users rounds iterations timeout
          ttl seconds algorithm encoder
          """);

  private static final List<String> TIMES = words("at date changed");
  private static final List<String> AMOUNTS = words("max min num total");
  private static final Pattern NUMBER = Pattern.compile("\\d{1,7}");
  private static final List<String> NO_SECRETS =
      words("pagetoken nexttoken continuationtoken synctoken forgotpassword");

  /** Such as {@code passwordExpiryDays}. */
  private static final Pattern EXPIRY =
      Pattern.compile("(?:(?<![A-Za-z])|(?<=[a-z])(?=E)|(?i)(?<=password))(?i)expir\\w++]?$");

  /** The postal code of India, as its forms name it. A PIN is written as two words. */
  private static final Pattern POSTAL_CODE = Pattern.compile("[1-9]\\d{5}");

  /** A URL without a login, and without anything encoded that could hide one. */
  private static final Pattern PLAIN_URL =
      Pattern.compile("https?://[\\w.:/~\\[\\]-]++(?:\\?[\\w.:/=&-]*+)?");

  /** What {@code auth} may choose. Any other word may be a password. */
  private static final List<String> SCHEMES =
      words("none off basic bearer digest form jwt kerberos ntlm oauth oauth2 oidc saml sso token");

  /** A value that is a switch or a file, as in {@code useToken=true}. */
  private static final Pattern SETTING =
      Pattern.compile("|true|false|[\\w./-]+\\.(?:csv|json|pem|p12|jks)");

  /** A key of any kind, such as {@code stripe-key}, is a secret if its value is like this. */
  private static final Pattern GENERATED =
      Pattern.compile("(?=.*\\d)(?=.*[A-Za-z0-9]{16})[\\w+/=,-]{20,4000}");

  private static final Pattern CARD_NUMBER =
      Pattern.compile("[2-6](?:[ +-]?\\d){15}|3[04678](?:[ +-]?\\d){12,13}");

  private static final Pattern ARGUMENT =
      Pattern.compile("(?s)(?:--param=|-Dorca\\.param\\.)?+([^=]+)=(.*)");

  /** The answers for the first names, since the same headers and fields come with every call. */
  private static final Map<String, Boolean> ANSWERS = new ConcurrentHashMap<>();

  private static final int MAX_ANSWERS = 1_000;
  private static final int MAX_NAME_LENGTH = 200;

  /** A word of a command, without the quotes around it. They may also open after a {@code =}. */
  private static final Pattern WORD =
      Pattern.compile(
          "(?<=\\s(['\"])).*?(?=\\1(?:\\s|$))|(?<!\\S)[^\\s'\"](?:\\S*?=(['\"]).*?(?=\\2(?:\\s|$))|\\S*)"
              + "|(?<=['\"])\\S+");

  private SecretNames() {}

  private static List<String> words(String text) {
    return List.of(text.strip().split("\\s+"));
  }

  /** Returns a name, and what is left of it without each of the qualifiers at its end. */
  private static Stream<NameWords> stems(String name) {
    String end = end(name);
    return Stream.of(end, CONFIRMATION.matcher(end).replaceFirst(""))
        .distinct()
        .flatMap(it -> withoutQualifiers(NameWords.of(it).without("]"), MAX_QUALIFIERS));
  }

  private static Stream<NameWords> withoutQualifiers(NameWords name, int most) {
    Stream<NameWords> shorter =
        Stream.concat(QUALIFIERS.stream().map(name::without), Stream.of(name.withoutNumber()))
            .filter(it -> most > 0 && it.letters().length() < name.letters().length());
    return Stream.concat(Stream.of(name), shorter.flatMap(it -> withoutQualifiers(it, most - 1)));
  }

  /** Returns as much of a name as is examined, since a server may send one of any length. */
  private static String end(String name) {
    return name.substring(Math.max(0, name.length() - MAX_NAME_LENGTH));
  }

  /** Tells whether a name is that of any kind of secret. */
  public static boolean isSecret(String name) {
    String end = end(name);
    Boolean answer = ANSWERS.get(end);
    if (answer == null) {
      answer = isPassword(end) || isKey(end) || isCardOrCode(end);
      if (ANSWERS.size() < MAX_ANSWERS) {
        ANSWERS.put(end, answer);
      }
    }
    return answer;
  }

  /**
   * Tells whether a named value is a secret, unlike {@code useToken=true} or {@code auth=basic}.
   */
  public static boolean isSecret(String name, String value) {
    if (!isSecret(name)) {
      return isLongKey(name, value);
    }
    boolean isOrdinary =
        switch (name) {
          case "pincode", "Pincode", "PINCODE" -> POSTAL_CODE.matcher(value).matches();
          case "auth", "Auth", "AUTH" ->
              SCHEMES.contains(value)
                  || (PLAIN_URL.matcher(value).matches() && Tokens.find(value).findAny().isEmpty());
          default -> isAmount(name, value);
        };
    return !isOrdinary && !SETTING.matcher(value).matches();
  }

  /** Tells whether a value is a long {@code key}, or a key of any kind that looks generated. */
  static boolean isLongKey(String name, String value) {
    return name.equalsIgnoreCase("key")
        ? value.length() >= MIN_KEY_LENGTH && !SETTING.matcher(value).matches()
        : GENERATED.matcher(value).matches()
            && stems(name).anyMatch(it -> it.endsWithWord(List.of("key", "keys")))
            && !isDescription(name);
  }

  /** Tells {@code maxToken=200} from {@code maxMindLicenseKey=a1b2}. */
  static boolean isAmount(String name, String value) {
    return NUMBER.matcher(value).matches() && NameWords.of(end(name)).startsWithWord(AMOUNTS);
  }

  /** Tells whether a name is that of a password or a PIN. */
  public static boolean isPassword(String name) {
    String lower = name.toLowerCase(Locale.ROOT);
    boolean isPassword =
        lower.contains("pwd") // in one word, unlike "pw days"
            || NameWords.of(name).contains(PASSWORDS)
            || stems(name).anyMatch(it -> isShortPassword(it, lower));
    return isPassword && !isDescription(name);
  }

  private static boolean isShortPassword(NameWords stem, String written) {
    List<String> otherWords = Stream.of("bypass", "compass").filter(written::contains).toList();
    return stem.endsWithWord(WHOLE_WORDS_FOR_PASSWORDS)
        || (stem.endsWith(List.of("pass")) && !stem.endsWith(otherWords));
  }

  /** Tells whether a name is that of a key, a token or a session. */
  public static boolean isKey(String name) {
    String lower = name.toLowerCase(Locale.ROOT);
    boolean isHeader = lower.startsWith("x-") && lower.contains("-key");
    return stems(name)
            .anyMatch(
                it ->
                    it.endsWith(KEYS)
                        || it.endsWithWord(WHOLE_WORDS_FOR_KEYS)
                        || (isHeader && it.endsWithWord(List.of("key"))))
        && !isDescription(name);
  }

  /** Tells whether a name is that of a card's number or security code, or of a one-time code. */
  public static boolean isCardOrCode(String name) {
    return stems(name)
            .anyMatch(
                it ->
                    it.endsWith(CARDS_AND_CODES)
                        || it.endsWithWord(WHOLE_WORDS_FOR_CARDS_AND_CODES))
        && !isDescription(name);
  }

  /** Tells whether a value starts and ends as a card's number does: with a Luhn check digit. */
  public static boolean isCardNumber(String value) {
    if (!CARD_NUMBER.matcher(value).matches()) {
      return false;
    }
    String digits = value.replaceAll("\\D", "");
    int sum = 0;
    for (int i = 0; i < digits.length(); i++) {
      int product = (digits.charAt(digits.length() - 1 - i) - '0') * (1 + i % 2);
      sum += product / 10 + product % 10;
    }
    return sum % 10 == 0;
  }

  /** Tells whether a name is that of a limit, a place or another fact that is never a secret. */
  public static boolean isDescription(String name) {
    NameWords whole = NameWords.of(name);
    NameWords words = whole.without("]");
    return whole.endsWith(NO_SECRETS)
        || whole.endsWithWord(List.of("pertoken"))
        || whole.contains(List.of("idempotency"))
        || words.endsWithWord(TIMES)
        || words.endsWithWord(FACTS)
        || FACTS.stream().anyMatch(fact -> words.letters().endsWith("password" + fact))
        || EXPIRY.matcher(end(name)).find();
  }

  /**
   * Returns a parameter's value for output: {@code ***} if it is a secret, and otherwise the value
   * without the {@linkplain Addresses#maskPasswords passwords in its URLs} and the secrets that it
   * {@linkplain SecretField#inParameter names}.
   */
  public static String masked(String name, String value) {
    return isSecret(name, value) ? Tokens.MASK : maskFields(Addresses.maskPasswords(value));
  }

  private static String maskFields(String value) {
    return SecretField.mask(value, SecretField.inParameter(value));
  }

  /** Returns a command for an output: without secret parameters and the passwords in URLs. */
  public static String maskedCommand(String command) {
    return WORD.matcher(command)
        .replaceAll(word -> Matcher.quoteReplacement(maskedArgument(word.group())));
  }

  /** Returns a word of a command for output, which may set a parameter as {@code name=value}. */
  public static String maskedArgument(String word) {
    Matcher parts = ARGUMENT.matcher(word);
    if (parts.matches() && isSecret(parts.group(1), parts.group(2))) {
      return word.substring(0, parts.start(2)) + Tokens.MASK;
    }
    String shown = Addresses.maskPasswords(word);
    return parts.reset(shown).matches()
        ? shown.substring(0, parts.start(2)) + maskFields(parts.group(2))
        : shown;
  }

  /**
   * Returns parameters for output, sorted by name. A secret is also masked within the other values,
   * unless it is a {@linkplain Tokens#isWord word}. Masking them again changes nothing.
   */
  public static Map<String, String> masked(Map<String, String> parameters) {
    Map<String, String> shown = new TreeMap<>(parameters);
    List<String> secrets = secrets(parameters).filter(each -> !Tokens.isWord(each)).toList();
    shown.replaceAll(
        (name, value) -> Tokens.maskExact(masked(name, value), UnaryOperator.identity(), secrets));
    return shown;
  }

  /**
   * Returns the values of those parameters that are secrets, and the secrets that the others name.
   */
  public static Stream<String> secrets(Map<String, String> parameters) {
    return parameters.entrySet().stream()
        .flatMap(
            each ->
                isSecret(each.getKey(), each.getValue())
                    ? Stream.of(each.getValue())
                    : SecretField.inParameter(Addresses.maskPasswords(each.getValue())).stream()
                        .map(SecretField::value)
                        .filter(value -> !value.contains(Tokens.MASK)))
        .distinct();
  }
}
