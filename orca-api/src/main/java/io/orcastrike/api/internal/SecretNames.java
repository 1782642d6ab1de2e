package io.orcastrike.api.internal;

import java.util.List;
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
  // In these expressions, _ is an optional separator and ~ is the start or the end of a word.
  private static final String PASSWORD = "passw(?:or)?[dt]|pass_phrase|pass_code|pwd";
  private static final String SHORT_PASSWORD = "(?<!by|com)pass|~pw|~pin";
  private static final String KEY =
      "token|secret|credentials?|(?:~auth|authorization)(?:_header)?|jwt|bearer|cookie"
          + "|sess(?:ion)?_id"
          + "|(?:api|access|account|app|auth|client|encryption|hmac|license|master|private|refresh"
          + "|security|session|signing|ssh|subscription)_key|^x-.*-key";
  private static final String CARD_OR_CODE =
      "(?:card|~cc)_(?:number|num|no)|(?:credit|debit)_card|card\\]?\\[number|cv[vc]|~csc"
          + "|~[th]?otp|(?:card|security|verification|one_time|mfa|2fa|two_factor|sms)_code";
  private static final String END =
      "(?:_(?:key|value|code|confirm\\w*|repeat|again|\\d++"
          + "|admin|dev|test|qa|staging|prod(?:uction)?)){0,3}]?$";

  private static final Pattern PASSWORDS = compile(PASSWORD + "|(?:" + SHORT_PASSWORD + ")" + END);
  private static final Pattern KEYS = compile("(?:" + KEY + ")" + END);
  private static final Pattern CARDS_AND_CODES = compile("(?:" + CARD_OR_CODE + ")" + END);
  private static final Pattern DESCRIPTIONS =
      compile(
          "^(?:max|min|num|total)~|(?:page|next|continuation|sync|~per)_token$|idempotency"
              + "|forgot_password$|~(?:at|date|changed)]?$"
              + "|(?:~|(?<=password))(?:type|hint|length|size|count|limit|policy|strength|required"
              + "|enabled|expir\\w+|url|uri|(?:user|file)?name|file|path|folder|rate|ratio|share"
              + "|percent|weight|users|rounds|iterations|timeout|ttl|seconds|algorithm|encoder)]?$");

  /** A value that is a switch or a file, as in {@code useToken=true}. */
  private static final Pattern SETTING =
      Pattern.compile("|true|false|[\\w./-]+\\.(?:csv|json|pem|p12|jks)");

  /** A key of any kind, such as {@code stripe-key}, is a secret if its value looks generated. */
  private static final Pattern ANY_KEY = compile("(?<=.)~keys?" + END);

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

  private static Pattern compile(String names) {
    return Pattern.compile(
        names
            .replace("_", "[_. -]?")
            .replace("~", "(?-i:(?<![A-Za-z])|(?![A-Za-z])|(?<=[a-z])(?=[A-Z]))"),
        Pattern.CASE_INSENSITIVE);
  }

  /** Tells whether a name is that of any kind of secret. */
  public static boolean isSecret(String name) {
    String end = name.substring(Math.max(0, name.length() - MAX_NAME_LENGTH));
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
      return GENERATED.matcher(value).matches()
          && ANY_KEY.matcher(name).find()
          && !isDescription(name);
    }
    return !SETTING.matcher(value).matches()
        && !(name.equalsIgnoreCase("auth") && value.matches("[a-z]{1,8}2?"));
  }

  /** Tells whether a name is that of a password or a PIN. */
  public static boolean isPassword(String name) {
    return PASSWORDS.matcher(name).find() && !isDescription(name);
  }

  /** Tells whether a name is that of a key, a token or a session. */
  public static boolean isKey(String name) {
    return KEYS.matcher(name).find() && !isDescription(name);
  }

  /** Tells whether a name is that of a card's number or security code, or of a one-time code. */
  public static boolean isCardOrCode(String name) {
    return CARDS_AND_CODES.matcher(name).find() && !isDescription(name);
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
    return DESCRIPTIONS.matcher(name).find();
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
                        .filter(value -> !value.contains(Tokens.MASK)));
  }
}
