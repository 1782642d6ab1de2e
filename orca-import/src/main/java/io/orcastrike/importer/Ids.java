package io.orcastrike.importer;

import static io.orcastrike.importer.JavaText.quoted;

import io.orcastrike.importer.Mentions.Mention;
import io.orcastrike.importer.Mentions.Source;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Traces the ids that a visit sends back to the responses that introduced them. Short numbers match
 * by chance, so both places must be about the same kind of thing: 7 in {@code /orders/7} is not the
 * 7 of {@code userId}.
 *
 * <p>Calls are numbered by their place in the visit. Used by one thread.
 */
final class Ids {
  private static final String AMOUNTS =
      "(?i).*(page|count|quantity|qty|amount|price|total|limit|size|offset|version|forms|year|month|day).*";

  /** What is known about a value. */
  sealed interface Origin {}

  /**
   * It can be read from a response.
   *
   * @param kind what it identifies; empty: unknown
   * @param code makes the Java expression from the name of the response's variable
   * @param isGuess whether it is taken to be the newest of a list
   */
  record Found(int call, String kind, UnaryOperator<String> code, boolean isGuess)
      implements Origin {}

  /** It cannot be read from a response. */
  enum Fixed implements Origin {
    /** It was there before the visit changed anything. */
    EXISTING,
    /** A response has it, but perhaps by chance, or among others like it. */
    AMBIGUOUS,
    UNKNOWN
  }

  private final List<Exchange> exchanges;
  private final List<Exchange> logins;
  private final Map<Integer, List<Mention>> mentions = new HashMap<>();

  /** The tokens that writes have returned, each with the first such call. */
  private final Map<String, Integer> returnedBy = new HashMap<>();

  /** Those of them that the visit had not seen before. */
  private final Set<String> introduced = new HashSet<>();

  Ids(List<Exchange> exchanges, List<Exchange> logins) {
    this.exchanges = exchanges;
    this.logins = logins;
    Set<String> seen = new HashSet<>();
    for (int i = 0; i < exchanges.size(); i++) {
      seen.addAll(Tokens.sent(exchanges.get(i)));
      boolean isChange = isChange(i);
      for (String token : Tokens.received(exchanges.get(i))) {
        if (seen.add(token) && isChange) {
          introduced.add(token);
        }
        if (isChange) {
          returnedBy.putIfAbsent(token, i);
        }
      }
    }
  }

  /** Tells whether a value first appeared in the response to a write before this call. */
  boolean isIntroduced(int call, String value) {
    return introduced.contains(value) && returnedBy.getOrDefault(value, call) < call;
  }

  /** Returns the segments of a path, each named as if it were an id: 7 in /orders/7 is orderId. */
  static List<Field> segments(String rawPath) {
    List<Field> fields = new ArrayList<>();
    StringBuilder before = new StringBuilder();
    for (String segment : rawPath.replaceAll(";[^/]*", "").split("/", -1)) {
      fields.add(segment(before.toString(), segment));
      before.append(segment).append('/');
    }
    return fields;
  }

  /** Names a segment after the path before it. */
  static Field segment(String before, String raw) {
    String parameter = before.endsWith("=") ? before.replaceAll(".*;|(id)?=$", "") : "";
    return new Field(
        (parameter.isEmpty() ? Names.noun(before) : parameter) + "Id",
        Field.decode(raw.replace("+", "%2B")));
  }

  /** Finds out where a call got a value from. One without a name is part of a longer text. */
  Origin trace(int call, Field field) {
    if (field.value().equals("0")) {
      return Fixed.EXISTING; // stands for "none"
    }
    if (field.name().isEmpty()) {
      return returnedBy.containsKey(field.value()) ? byValueAlone(0, call, field) : Fixed.UNKNOWN;
    }
    String named = Names.kind(field.name());
    if (isAmount(field.name())) {
      return returned(0, call, named, field)
          .map(Origin.class::cast)
          .orElseGet(() -> byValueAlone(0, call, field));
    }
    String kind = named.isEmpty() ? subject(call) : named;
    for (int i = call - 1; i >= 0; i--) { // some databases reuse the id of a deleted row
      if (isDelete(exchanges.get(i))
          && hasInPath(i, kind, field.value())
          && trace(i + 1, call, kind, field) instanceof Found again
          && !again.isGuess()) {
        return again;
      }
    }
    return trace(0, call, kind, field);
  }

  static boolean isAmount(String name) {
    return name.matches(AMOUNTS) && !Names.isId(name);
  }

  private Origin trace(int from, int call, String kind, Field field) {
    Optional<Found> returned = returned(from, call, kind, field);
    if (returned.isPresent()) {
      return returned.get();
    }
    for (int i = from; i < call && !hasInPath(i, kind, field.value()); i++) {
      List<Mention> same = mentions(i, kind, field);
      if (!same.isEmpty()) {
        return choose(i, kind, same);
      }
    }
    return byValueAlone(from, call, field);
  }

  /** Finds an id that a write has returned; an earlier page may have had it by chance. */
  private Optional<Found> returned(int from, int call, String kind, Field field) {
    return IntStream.range(from, call)
        .takeWhile(i -> !hasInPath(i, kind, field.value()))
        .filter(this::isChange)
        .boxed()
        .flatMap(
            i ->
                mentions(i, kind, field).stream()
                    .filter(each -> !each.source().isList())
                    .flatMap(each -> read(i, each).stream()))
        .findFirst();
  }

  /** Tells whether a response is about something that the visit created, which no other shares. */
  private boolean isOwn(int call) {
    return segments(exchanges.get(call).answered().getRawPath()).stream()
        .anyMatch(id -> returned(0, call + 1, Names.kind(id.name()), id).isPresent());
  }

  private static boolean isUnique(Field field) {
    return Names.isId(field.name()) && ValueFinder.isGenerated(field.value());
  }

  private Origin choose(int call, String kind, List<Mention> same) {
    if (same.getFirst().source().isList() && !mayHaveCreated(call, kind)) {
      return changes(call).findAny().isEmpty() ? Fixed.EXISTING : Fixed.AMBIGUOUS;
    }
    return same.stream()
        .<Origin>flatMap(each -> read(call, each).stream())
        .findFirst()
        .orElse(Fixed.AMBIGUOUS);
  }

  /** Finds a value that a write has returned under another name, or under none. */
  private Origin byValueAlone(int from, int call, Field field) {
    String value = field.value();
    boolean hasDigit = value.matches("(?s).*\\d.*");
    boolean isNew = isIntroduced(call, value);
    for (int i : changes(call - 1).filter(each -> each >= from).toArray()) {
      Optional<Found> found =
          mentions(i, value)
              .filter(each -> isNew || (hasDigit && !each.source().isList()))
              .filter(each -> !hasInPath(i, each.kind(), value))
              .flatMap(each -> read(i, each).stream())
              .findFirst();
      if (found.isPresent()) {
        // One digit, a plain word or an amount may be the same by chance.
        boolean isDoubtful =
            value.matches("\\d|[a-z]+") || isAmount(field.name()) || isAmount(found.get().kind());
        return isDoubtful ? Fixed.AMBIGUOUS : found.get();
      }
    }
    return isNew && hasDigit ? Fixed.AMBIGUOUS : Fixed.UNKNOWN;
  }

  /** Returns how to read an id; empty if that would return another one in the recording. */
  private Optional<Found> read(int call, Mention mention) {
    Source source = mention.source();
    String kind = mention.kind().isEmpty() ? subject(call) : mention.kind();
    if (mention.expression().isEmpty()) {
      return Optional.of(new Found(call, kind, source.code(), false));
    }
    String expression = quoted(mention.expression());
    return reader(mention, isFragment(call))
        .map(
            method ->
                new Found(
                    call,
                    kind,
                    name -> "%s(%s, %s)".formatted(method, source.code().apply(name), expression),
                    source.isList() && !method.equals("onlyId") && !isOwn(call)));
  }

  /** Tells whether a write was answered with a piece of HTML or XML that is no list. */
  private boolean isFragment(int call) {
    Exchange exchange = exchanges.get(call);
    return isChange(call)
        && !exchange.isJson()
        && exchange.answered().equals(exchange.uri())
        && !exchange.responseBody().matches("(?is).*<(html|title|form|[uo]l|table|tbody)\\b.*");
  }

  /** Returns the method of the generated test that picks the id among the matches. */
  private static Optional<String> reader(Mention mention, boolean isFragment) {
    String value = mention.value();
    List<String> all =
        Pattern.compile(mention.expression())
            .matcher(mention.source().text())
            .results()
            .map(match -> match.group(1))
            .toList();
    if (!all.contains(value)) {
      return Optional.empty();
    }
    if (mention.source().isList() && isFragment && all.stream().allMatch(value::equals)) {
      return Optional.of("onlyId");
    }
    if (mention.source().isList() && value.matches(Mentions.NUMBER)) {
      long id = Long.parseLong(value);
      return all.stream()
              .allMatch(each -> each.matches(Mentions.NUMBER) && Long.parseLong(each) <= id)
          ? Optional.of("highestId")
          : Optional.empty();
    }
    if (mention.source().isList() && all.getLast().equals(value)) {
      return Optional.of("lastId");
    }
    return all.getFirst().equals(value) ? Optional.of("firstId") : Optional.empty();
  }

  private List<Mention> mentions(int call, String kind, Field field) {
    return mentions(call, field.value())
        .filter(each -> isAbout(call, each, kind) || isUnique(field))
        .sorted(Comparator.comparing(each -> each.source().isList()))
        .toList();
  }

  private Stream<Mention> mentions(int call, String value) {
    return mentions.computeIfAbsent(call, unknown -> Mentions.of(exchanges.get(call))).stream()
        .filter(each -> each.value().equals(value));
  }

  private boolean isAbout(int call, Mention mention, String kind) {
    if (!mention.kind().isEmpty()) {
      return isSame(mention.kind(), kind);
    }
    int lastChange = mention.source().isList() ? changes(call).max().orElse(call) : call;
    return isSame(subject(call), kind) || isSame(subject(lastChange), kind);
  }

  /** Tells whether a list may show something that this visit has added. */
  private boolean mayHaveCreated(int call, String kind) {
    return changes(call).anyMatch(i -> i >= call - 1 || isSame(subject(i), kind));
  }

  /** Returns the calls up to this one that may have created something. */
  private IntStream changes(int call) {
    return IntStream.rangeClosed(0, call).filter(this::isChange);
  }

  private boolean isChange(int call) {
    Exchange exchange = exchanges.get(call);
    return exchange.isWrite() && !isDelete(exchange) && !logins.contains(exchange);
  }

  private static boolean isDelete(Exchange exchange) {
    return exchange.isWrite()
        && Names.action(exchange)
            .filter(action -> action.matches("(delete|remove) .*"))
            .isPresent();
  }

  private boolean hasInPath(int call, String kind, String value) {
    return segments(exchanges.get(call).uri().getRawPath()).stream()
        .anyMatch(each -> each.value().equals(value) && isSame(Names.kind(each.name()), kind));
  }

  private String subject(int call) {
    return Names.kind(Names.noun(exchanges.get(call).uri().getPath()));
  }

  /** An "issuecomment" is a "comment". */
  private static boolean isSame(String kind, String other) {
    return (kind.isEmpty() || other.isEmpty())
        ? kind.equals(other)
        : (kind.endsWith(other) || other.endsWith(kind));
  }
}
