package io.orcastrike.api.internal;

import static io.orcastrike.api.internal.TextCursor.BLANKS;

import io.orcastrike.api.internal.FieldSyntax.Value;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A value that a text holds under a {@linkplain Tokens#isName secret's name}, in any {@link
 * FieldSyntax}, or that looks like a {@linkplain QueryKeys key in a query}.
 *
 * @param name empty for a key in a query, which is a secret whatever its name
 * @param value as it is written in the text
 * @param start where the value begins
 * @param isMessage whether the value may be what a server says about the field, as in {@code
 *     "password": "too_short"}
 */
record SecretField(String name, String value, int start, boolean isMessage) {
  /** The names of fields that are secret only if they hold a card's number. */
  private static final Set<String> MAYBE_CARD = Set.of("number", "pan", "card", "cc");

  /** More than a card's number takes, with all that comes between it and its name. */
  private static final int MAX_CARD_FIELD = 600;

  /** What says in JSON what a {@code "value"} is, as in {@code "type": "password"}. */
  private static final Pattern LABEL =
      Pattern.compile("\"(?:type|name|key)\"\\s*+:\\s*+\"([\\w.-]++)\"");

  private static final int MAX_LABEL_DISTANCE = 200;

  /** A name and its colon, at the start of a text or a line, in a list, or after curl's option. */
  private static final Pattern HEADER =
      Pattern.compile("(?<=^|[\\n,;|\"']|[,;|] |-H )([\\w-]++)(?=:)");

  private static final Pattern OPTION = Pattern.compile("(?<!\\S)--?+([\\w.-]++)");

  /** Returns the fields of a text, in order. */
  static List<SecretField> in(String text) {
    List<SecretField> fields = new ArrayList<>();
    for (int at = 0; at < text.length(); ) {
      TextCursor word = new TextCursor(text, at, text.length());
      if (!skipName(word, text)) {
        at = Math.max(word.at(), at + 1);
        continue;
      }
      String name = word.since(at).replace("%5B", "[").replace("%5D", "]");
      at = word.at();
      for (SecretField field : after(name.equals("value") ? label(text, at) : name, text, at)) {
        fields.add(field);
        at = field.isMessage ? at : Math.max(at, field.end()); // a message may quote a field
      }
    }
    if (text.contains("?") && fields.addAll(QueryKeys.in(text))) {
      fields.sort(Comparator.comparingInt(SecretField::start));
    }
    return fields;
  }

  /** Moves past a word, and tells whether it is a name that a value may follow. */
  private static boolean skipName(TextCursor word, String text) {
    int start = word.at();
    if (text.startsWith("<", start - 1) || text.startsWith("name=", start - "name=".length())) {
      TextCursor element = word.copy();
      if (element.skipAll(each -> isInName(each, ":.-")) && element.isAtOneOf(BLANKS + ">")) {
        return word.move(element.at() - start);
      }
    }
    while (word.skipAll(each -> isInName(each, ".[]-")) || word.skip("%5B") || word.skip("%5D")) {
      // A form's name may have brackets, as in user[password].
    }
    return word.at() > start
        && (word.isAtOneOf("\\\"'=") || word.isAt("%3D") || word.copy().skipColon());
  }

  private static boolean isInName(int character, String signs) {
    return FieldSyntax.isWordCharacter(character) || signs.indexOf(character) >= 0;
  }

  /** Returns the secret values that follow a name which ends at an index. */
  private static List<SecretField> after(String name, String text, int at) {
    boolean isName = Tokens.isName(name);
    if (isName || (name.endsWith("s") && Tokens.isName(name.substring(0, name.length() - 1)))) {
      List<Value> items = FieldSyntax.jsonList(new TextCursor(text, at, text.length()));
      if (items != null) {
        return items.stream().map(it -> of(name, it, ServerMessages.mayBe(it, true))).toList();
      }
    }
    if (!isName && !MAYBE_CARD.contains(name.toLowerCase(Locale.ROOT))) {
      return List.of();
    }
    TextCursor rest = new TextCursor(text, at, isName ? text.length() : at + MAX_CARD_FIELD);
    Optional<Value> either = secret(name, rest, FieldSyntax.VALUE_OR_MESSAGE);
    // An element can have both: first a value in an attribute, and then a text.
    Optional<Value> plain =
        secret(name, rest, FieldSyntax.VALUE_ONLY)
            .filter(it -> either.stream().allMatch(later -> it.end() <= later.start()));
    return Stream.concat(
            plain.stream().map(it -> of(name, it, false)),
            either.stream().map(it -> of(name, it, isMessage(name, it))))
        .toList();
  }

  private static boolean isMessage(String name, Value value) {
    return !SecretNames.isCardNumber(value.text())
        && ServerMessages.mayBe(value, !ServerMessages.isIssued(name));
  }

  /** Returns the first value that one of some syntaxes reads, and that is a secret. */
  private static Optional<Value> secret(
      String name, TextCursor rest, List<Function<TextCursor, @Nullable Value>> syntaxes) {
    return syntaxes.stream()
        .flatMap(syntax -> Stream.ofNullable(syntax.apply(rest.copy())))
        .filter(it -> SecretNames.isCardNumber(it.text()) || Tokens.isSecret(name, it.text()))
        .findFirst();
  }

  private static SecretField of(String name, Value value, boolean isMessage) {
    return new SecretField(name, value.text(), value.start(), isMessage);
  }

  /** Returns the name that an object of JSON gives to its {@code "value"}, or an empty one. */
  private static String label(String text, int endOfName) {
    int from = endOfName;
    while (from > Math.max(0, endOfName - MAX_LABEL_DISTANCE)
        && "{}".indexOf(text.charAt(from - 1)) < 0) {
      from--;
    }
    Matcher label = LABEL.matcher(text);
    if (label.region(from, endOfName).find()) {
      return label.group(1);
    }
    TextCursor value = new TextCursor(text, endOfName, text.length());
    if (!value.isAt("\"") || FieldSyntax.jsonString(value) == null) {
      return "";
    }
    TextCursor rest = value.within(MAX_LABEL_DISTANCE);
    rest.skipAllBut("{}");
    return label.region(value.at(), rest.at()).find() ? label.group(1) : "";
  }

  /**
   * Returns the fields of a parameter's value, in order. It may also hold headers and options, as
   * in {@code X-Api-Key: a} and {@code --password b}.
   */
  static List<SecretField> inParameter(String text) {
    List<SecretField> fields = new ArrayList<>();
    Matcher header = HEADER.matcher(text);
    for (int at = 0; header.find(at); ) {
      TextCursor rest = new TextCursor(text, header.end(), text.length());
      if (rest.isAt(": ") || needsNoBlank(header.group(1).toLowerCase(Locale.ROOT))) {
        addSetting(fields, header.group(1), FieldSyntax.header(rest));
      }
      at = rest.at();
    }
    for (Matcher option = OPTION.matcher(text); option.find(); ) {
      TextCursor rest = new TextCursor(text, option.end(), text.length());
      addSetting(fields, option.group(1), FieldSyntax.option(rest));
    }
    fields.addAll(in(text));
    fields.removeIf(
        each ->
            SecretNames.isDescription(each.name) || SecretNames.isAmount(each.name, each.value));
    fields.sort(Comparator.comparingInt(SecretField::start));
    return fields;
  }

  /** Other names need a blank after their colon to be a header, unlike {@code auth:8080}. */
  private static boolean needsNoBlank(String header) {
    return header.startsWith("x-") || header.equals("authorization") || header.equals("cookie");
  }

  private static void addSetting(List<SecretField> fields, String name, @Nullable Value value) {
    if (value != null && SecretNames.isSecret(name, value.text())) {
      fields.add(of(name, value, false));
    }
  }

  private int end() {
    return start + value.length();
  }

  /** Masks fields of a text, which must be in order and may overlap. */
  static String mask(String text, List<SecretField> fields) {
    StringBuilder masked = new StringBuilder();
    int copied = 0;
    for (SecretField field : fields) {
      if (field.start() >= copied) {
        masked.append(text, copied, field.start()).append(Tokens.MASK);
      }
      copied = Math.max(copied, field.end());
    }
    return copied == 0 ? text : masked.append(text, copied, text.length()).toString();
  }
}
