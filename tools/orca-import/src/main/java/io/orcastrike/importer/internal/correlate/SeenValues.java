package io.orcastrike.importer.internal.correlate;

import io.orcastrike.importer.internal.read.Exchange;
import io.orcastrike.importer.internal.read.Field;
import io.orcastrike.importer.internal.read.JsonScalars;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jsoup.nodes.Element;

/**
 * The numbers, tokens and ids that the responses so far have shown, to tell which of them a test
 * sends as recorded. The shorter a value is, the more its names must agree, since every page has a
 * 2 somewhere.
 *
 * <p>Calls are numbered by their place in the visit, and taken in order. Used by one thread.
 */
final class SeenValues {
  /** A word or number, after its name if it has one: {@code "rev": 7}, {@code /orders/7}. */
  private static final Pattern WORD =
      Pattern.compile(
          "(?<link>[\"'\\\\]{0,2} ?[:=>/] ?[\"'\\\\]{0,2})?(?<word>[\\w~-]++(?:\\.\\d++)*+)");

  private static final Pattern NUMBERED = Pattern.compile("([A-Za-z_-]+)[_-](\\d+)");
  private static final String YEAR = "(19|20)\\d\\d";
  private static final int MIN_UNIQUE_DIGITS = 4;
  private static final int MIN_RARE_LENGTH = 3;

  /** How many letters two names must begin a word with to be alike, as {@code rev} and revision. */
  private static final int STEM_LENGTH = 3;

  private final List<Exchange> exchanges;

  /** For each value, the latest call that has returned it under each name. */
  private final Map<String, Map<String, Integer>> seen = new HashMap<>();

  /** What the visit sent before any response had it, such as a text that the user typed. */
  private final Set<String> typed = new HashSet<>();

  private int searched;

  SeenValues(List<Exchange> exchanges) {
    this.exchanges = exchanges;
  }

  /** Returns the latest earlier exchange whose response had a value, or something within it. */
  Optional<Exchange> source(int call, Field sent) {
    for (; searched < call; searched++) {
      for (Field each : received(exchanges.get(searched))) {
        seen.computeIfAbsent(each.value(), _ -> new HashMap<>()).put(each.name(), searched);
      }
    }
    return Stream.concat(Stream.of(sent), within(sent.value()).stream())
        .flatMap(this::calls)
        .max(Integer::compare)
        .map(exchanges::get);
  }

  private Stream<Integer> calls(Field sent) {
    Map<String, Integer> byName = seen.getOrDefault(sent.value(), Map.of());
    if (byName.isEmpty() && sent.value().length() >= MIN_RARE_LENGTH) {
      typed.add(sent.value());
    }
    return typed.contains(sent.value()) || isTrivial(sent)
        ? Stream.empty()
        : byName.keySet().stream().filter(name -> isSameThing(sent, name)).map(byName::get);
  }

  /** Tells whether a field is the user's choice, or a switch. */
  private static boolean isTrivial(Field field) {
    return Names.isChoice(field.name())
        || (field.value().matches("[01]") && !Names.identifies(field.name()));
  }

  private static boolean isSameThing(Field sent, String nameInResponse) {
    String value = sent.value();
    long digits = value.chars().filter(Character::isDigit).count();
    if (areAlike(sent.name(), nameInResponse)
        || (digits >= MIN_UNIQUE_DIGITS && !value.matches(YEAR))) {
      return true;
    }
    if (!isTelling(sent.name()) || !mayBeGenerated(value) || value.matches(YEAR)) {
      return false;
    }
    return value.length() >= MIN_RARE_LENGTH || (value.length() > 1 && isTelling(nameInResponse));
  }

  /** Tells whether a name says more than a tag does, and is not that of an amount. */
  private static boolean isTelling(String name) {
    return Names.identifies(name)
        || (name.length() >= STEM_LENGTH && !Names.isAmount(name) && !Names.isChoice(name));
  }

  private static boolean areAlike(String name, String other) {
    List<String> stems = stems(name);
    return stems(other).stream().anyMatch(stems::contains);
  }

  /** Returns how the words of a name begin; "id" counts only on its own. */
  private static List<String> stems(String name) {
    return Stream.of(Secrets.words(name).split(" ", -1))
        .filter(word -> !word.isEmpty() && (!word.equals("id") || name.equalsIgnoreCase("id")))
        .map(word -> word.substring(0, Math.min(word.length(), STEM_LENGTH)))
        .toList();
  }

  private static boolean mayBeGenerated(String value) {
    return Tokens.hasDigit(value) || Tokens.isGenerated(value);
  }

  private static List<Field> received(Exchange call) {
    List<Field> fields = within(call.responseBody());
    if (!call.finalUri().equals(call.uri())) {
      fields.addAll(within(call.finalUri().toString()));
    }
    call.responseHeaders().forEach((name, value) -> fields.addAll(within(name + ": " + value)));
    JsonScalars.parse(call.isJson() ? call.responseBody() : "").stream()
        .flatMap(json -> json.fields().stream())
        .filter(each -> mayBeGenerated(each.value()) || Names.identifies(each.name()))
        .forEach(fields::add);
    if (call.isPage()) {
      for (Element each : call.page().select("[name][value], [name][content], option[value]")) {
        Element named = each.nameIs("option") ? each.closest("select") : each;
        String value = each.attr(each.hasAttr("value") ? "value" : "content");
        if (named != null && mayBeGenerated(value)) {
          fields.add(new Field(named.attr("name"), value));
        }
      }
    }
    fields.removeIf(each -> each.value().isEmpty());
    return fields;
  }

  /** Returns the numbers and tokens of a text, each with the name before it, or with none. */
  private static List<Field> within(String text) {
    List<Field> fields = new ArrayList<>();
    String previous = "";
    int end = 0;
    for (Matcher found = WORD.matcher(text); found.find(); end = found.end()) {
      String word = found.group("word");
      if (mayBeGenerated(word)) {
        boolean isNamed = found.group("link") != null && found.start() == end;
        fields.add(new Field(isNamed && !Tokens.hasDigit(previous) ? previous : "", word));
        Matcher numbered = NUMBERED.matcher(word);
        if (numbered.matches()) {
          fields.add(new Field(numbered.group(1), numbered.group(2)));
        }
      }
      previous = word;
    }
    return fields;
  }
}
