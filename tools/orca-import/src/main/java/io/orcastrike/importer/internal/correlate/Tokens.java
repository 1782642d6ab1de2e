package io.orcastrike.importer.internal.correlate;

import io.orcastrike.importer.internal.read.Exchange;
import io.orcastrike.importer.internal.read.Field;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Splits texts into the words and numbers that may be ids. */
public final class Tokens {
  private static final int MIN_GENERATED_LENGTH = 8;
  private static final int MIN_GENERATED_CAPITALS = 5;

  /** A whole word, but no part of a decimal; before a number, the path or name that it has. */
  private static final Pattern TOKEN =
      Pattern.compile(
          "%\\p{XDigit}{2}|(?:(?:(?<path>(?:/[A-Za-z_-]+){1,4}/)|\\b(?<name>\\w{1,40})[\"']? ?[:=>]"
              + " ?[\"']?)(?=\\d))?(?:\\d++(?:\\.\\d++)++|(?<token>[\\w~-]++))");

  private static final Pattern AFFIXED =
      Pattern.compile("(?:[A-Za-z_-]+[_-])?(\\d+)(?:[_-][A-Za-z_-]+)?");

  private Tokens() {}

  /** Tells whether a text has an ASCII digit. */
  public static boolean hasDigit(String text) {
    return text.chars().anyMatch(each -> each >= '0' && each <= '9');
  }

  /** Tells whether a value looks generated, like a token: words and addresses do not. */
  public static boolean isGenerated(String value) {
    boolean isMixed =
        value.chars().filter(Character::isUpperCase).count() >= MIN_GENERATED_CAPITALS
            && value.chars().anyMatch(Character::isLowerCase);
    return value.length() >= MIN_GENERATED_LENGTH
        && !value.contains("://")
        && value.chars().noneMatch(Character::isWhitespace)
        && (isMixed || value.chars().anyMatch(Character::isDigit));
  }

  /**
   * Returns the tokens of a value; {@code row-7} is followed by 7. A token has the name of the id
   * that it is, or none.
   */
  static List<Span> of(Field field) {
    List<Span> spans = new ArrayList<>();
    boolean isIdList = Names.isId(field.name()) && field.value().matches("[\\d,;| ]+");
    for (Matcher found = TOKEN.matcher(field.value()); found.find(); ) {
      String token = found.group("token");
      if (token == null) {
        continue;
      }
      int at = found.start("token");
      String name = isIdList || token.equals(field.value()) ? field.name() : name(found);
      spans.add(new Span(new Field(name, token), at, found.end()));
      Matcher number = AFFIXED.matcher(token);
      if (number.matches() && !number.group(1).equals(token)) {
        spans.add(
            new Span(new Field("", number.group(1)), at + number.start(1), at + number.end(1)));
      }
    }
    return spans;
  }

  private static String name(Matcher found) {
    if (found.group("path") != null) {
      return Names.segment(found.group("path"), "").name();
    }
    return found.group("name") != null && Names.isId(found.group("name"))
        ? found.group("name")
        : "";
  }

  /** Returns the tokens that a call sends. */
  public static Set<String> sent(Exchange call) {
    return all(call.uri().getRawPath(), String.valueOf(call.uri().getRawQuery()), call.body());
  }

  /** Returns the tokens that a call receives, except in headers such as the date. */
  static Set<String> received(Exchange call) {
    Set<String> tokens = all(call.finalUri().toString(), call.responseBody());
    call.responseHeaders()
        .forEach(
            (name, value) -> {
              if (Names.isId(name) || name.matches("(?i).*(location|redirect|-url|trigger)")) {
                tokens.addAll(all(value));
              }
            });
    return tokens;
  }

  private static Set<String> all(String... texts) {
    Set<String> tokens = new HashSet<>();
    of(new Field("", String.join(" ", texts))).forEach(each -> tokens.add(each.field().value()));
    return tokens;
  }
}
