package io.orcastrike.api.internal;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A value that a text holds under a {@linkplain Tokens#isName secret's name}: in JSON, XML, HTML, a
 * form, a query or a cookie. The text may be cut off.
 *
 * @param value as it is written in the text
 * @param start where the value begins
 * @param isMessage whether the value may be what a server says about the field, as in {@code
 *     "password": "too_short"}
 */
record SecretField(String name, String value, int start, boolean isMessage) {
  /** The name of an XML element, or a name that a value may follow. */
  private static final Pattern NAME =
      Pattern.compile(
          "(?<=<|name=)[\\w:.-]++(?=[\\s>])"
              + "|(?<![\\w.\\[\\]-]|%5[BD]|%(?=5[BD]))"
              + "(?:[\\w.\\[\\]-]++|%5[BD])++(?=[\\\\\"'=]|\\s*+:|%3D)");

  private static final String SCHEME = "(?:(?i:Bearer|Basic|Token|ApiKey) )?";

  /** What follows a name where a server may also put a message. Group 1 is the value. */
  private static final List<Pattern> TEXTS =
      patterns(
          // JSON, also as the "value" of an object, and JavaScript
          "[\"']?\\s*+:\\s*+(?:\\{[^{}]{0,200}?\"value\"\\s*+:)?\\s*+\"SCHEME((?:[^\"\\\\]++|\\\\.?)++)",
          "[\"']?\\s*+:\\s*+'SCHEME([^']++)",
          "\"\\s*+:\\s*+(\\d++)",
          // JSON or GraphQL within a JSON string
          "(?:\\\\\")?\\s*+:[\\s\\[]*+\\\\\"SCHEME((?:[^\"\\\\]++|\\\\[^\"])++)",
          // XML
          "(?:\\s[^<>]{0,500})?(?<!/)>\\s*+(?:<!\\[CDATA\\[)?+([^<]{0,4000}[^<\\s\\]>])(?=\\s*+(?:<|]]>|\\z))");

  /** What follows a name where only its value can stand. */
  private static final List<Pattern> VALUES =
      patterns(
          // a field or a meta element of HTML, and a part of a multipart form
          "[\"']?\\s[^<>]{0,100}?(?:value|content)=[\"']([^\"'<>]++)",
          "\"\\r\\n\\r\\n(.++)(?=\\r\\n--|\\z)",
          // Spring's report of an invalid field
          "': rejected value \\[(?!null])(.{1,200}?)](?=;|\\s|$)",
          // a query, a form, a cookie or an attribute, but not the {placeholder} of a path
          "(?:=[\"']?|%3D)([^\\s\"'&<>;{}]++)");

  /** A header, and an option of a command. Unlike a header, {@code auth:8080} has no blank. */
  private static final List<Pattern> SETTINGS =
      patterns(
          "(?<=^|[\\n,;|\"']|[,;|] |-H )(?=[\\w-]++: |(?i:x-|authorization:|cookie:))([\\w-]++): *+"
              + "SCHEME((?:[^\\r\\n,;|\"']++|;(?! ?[\\w-]++:))++)",
          "(?<!\\S)--?+([\\w.-]++) ++(?!-)(?=((?:\"[^\"]{0,200}+\"|'[^']{0,200}+'|\\S)++))");

  /** What says in JSON what a {@code "value"} is, as in {@code "type": "password"}. */
  private static final String LABEL = "\"(?:type|name|key)\"\\s*+:\\s*+\"([\\w.-]++)\"";

  private static final int MAX_LABEL_DISTANCE = 200;
  private static final Pattern LABEL_BEFORE = Pattern.compile(LABEL + "[^{}]*+\\z");
  private static final Pattern LABEL_AFTER =
      Pattern.compile("\"\\s*+:\\s*+\"(?:[^\"\\\\]++|\\\\.)*+\"[^{}]{0,100}?" + LABEL);

  /** The names of fields that are secret only if they hold a card's number. */
  private static final Set<String> MAYBE_CARD = Set.of("number", "pan", "card", "cc");

  private static final Pattern LIST = Pattern.compile("\"\\s*+:\\s*+\\[");
  private static final Pattern ITEM = Pattern.compile("[\\s,]*+\"" + SCHEME + "([^\"]++)\"?");

  /** A word, or a code such as {@code TOO_SHORT}, {@code tooShort} or {@code must-match}. */
  private static final Pattern WORD =
      Pattern.compile(
          "(?!.*[A-Za-z]{16})(?:[A-Z]?[a-z_.]++|[A-Z_]++)"
              + "|(?:too|must|not|cannot|is|invalid|min|max)(?:[A-Z-][a-z]{1,15}+)++");

  /** The names of what a server issues, which is hidden even if it looks like a word. */
  private static final Pattern TOKEN = Pattern.compile("(?i)(?:token|jwt|key)$");

  /** White space, or a script that needs none between its words. */
  private static final Pattern SENTENCE =
      Pattern.compile("[\\s\\p{IsHan}\\p{IsHiragana}\\p{IsKatakana}\\p{IsThai}]");

  private static final Pattern COUNT = Pattern.compile("\\d{1,2}");

  private static List<Pattern> patterns(String... forms) {
    return Stream.of(forms).map(form -> Pattern.compile(form.replace("SCHEME", SCHEME))).toList();
  }

  /** Returns the fields of a text, in order. */
  static List<SecretField> in(String text) {
    List<SecretField> fields = new ArrayList<>();
    Matcher found = NAME.matcher(text);
    for (int at = 0; found.find(at); ) {
      String name = found.group().replace("%5B", "[").replace("%5D", "]");
      at = found.end();
      name = name.equals("value") ? label(text, at) : name;
      boolean isPlural = name.endsWith("s") && Tokens.isName(name.substring(0, name.length() - 1));
      if ((isPlural || Tokens.isName(name)) && after(LIST, text, at).lookingAt()) {
        at = text.indexOf('[', at) + 1;
        for (Matcher item = after(ITEM, text, at); item.lookingAt(); item = after(ITEM, text, at)) {
          fields.add(new SecretField(name, item.group(1), item.start(1), isMessage(item, true)));
          at = item.end();
        }
      } else if (Tokens.isName(name) || MAYBE_CARD.contains(name.toLowerCase(Locale.ROOT))) {
        for (Pattern form : Stream.concat(TEXTS.stream(), VALUES.stream()).toList()) {
          Matcher value = after(form, text, at);
          if (!value.lookingAt()) {
            continue;
          }
          boolean isCard = SecretNames.isCardNumber(value.group(1));
          if (isCard || Tokens.isSecret(name, value.group(1))) {
            boolean isMessage =
                !isCard && TEXTS.contains(form) && isMessage(value, !TOKEN.matcher(name).find());
            fields.add(new SecretField(name, value.group(1), value.start(1), isMessage));
            at = isMessage ? at : value.end(); // a message may quote a field
            break;
          }
        }
      }
    }
    return fields;
  }

  /** Returns the name that an object of JSON gives to its {@code "value"}, or an empty one. */
  private static String label(String text, int end) {
    Matcher before = LABEL_BEFORE.matcher(text).region(Math.max(0, end - MAX_LABEL_DISTANCE), end);
    if (before.find()) {
      return before.group(1);
    }
    Matcher later = after(LABEL_AFTER, text, end);
    return later.lookingAt() ? later.group(1) : "";
  }

  /**
   * Returns the fields of a parameter's value, in order. It may also hold headers and options, as
   * in {@code X-Api-Key: a} and {@code --password b}.
   */
  static List<SecretField> inParameter(String text) {
    Stream<SecretField> settings =
        SETTINGS.stream()
            .flatMap(form -> form.matcher(text).results())
            .filter(each -> SecretNames.isSecret(each.group(1), each.group(2)))
            .map(each -> new SecretField(each.group(1), each.group(2), each.start(2), false));
    return Stream.concat(settings, in(text).stream())
        .filter(each -> !SecretNames.isDescription(each.name()))
        .sorted(Comparator.comparingInt(SecretField::start))
        .toList();
  }

  /** Masks fields of a text, which must be in order and may overlap. */
  static String mask(String text, List<SecretField> fields) {
    StringBuilder masked = new StringBuilder();
    int copied = 0;
    for (SecretField field : fields) {
      if (field.start() >= copied) {
        masked.append(text, copied, field.start()).append(Tokens.MASK);
      }
      copied = Math.max(copied, field.start() + field.value().length());
    }
    return copied == 0 ? text : masked.append(text, copied, text.length()).toString();
  }

  private static Matcher after(Pattern form, String text, int start) {
    return form.matcher(text).region(start, text.length());
  }

  private static boolean isMessage(Matcher found, boolean mayBeWord) {
    String value = found.group(1);
    return SENTENCE.matcher(value).find()
        || COUNT.matcher(value).matches()
        || (mayBeWord && WORD.matcher(value).matches() && !found.group().contains("Bearer "));
  }
}
