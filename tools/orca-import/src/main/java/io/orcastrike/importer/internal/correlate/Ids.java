package io.orcastrike.importer.internal.correlate;

import static io.orcastrike.importer.internal.code.Expression.text;

import io.orcastrike.importer.internal.code.Expression;
import io.orcastrike.importer.internal.code.Symbol;
import io.orcastrike.importer.internal.correlate.Mentions.Mention;
import io.orcastrike.importer.internal.correlate.Mentions.Source;
import io.orcastrike.importer.internal.correlate.Provenance.Found;
import io.orcastrike.importer.internal.correlate.Provenance.NotFound;
import io.orcastrike.importer.internal.read.Exchange;
import io.orcastrike.importer.internal.read.Field;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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
  private final List<Exchange> exchanges;
  private final List<Route> routes;

  /** The mentions in each response that has been searched so far, by their values. */
  private final List<Map<String, List<Mention>>> mentions = new ArrayList<>();

  private final Set<String> mentioned = new HashSet<>();

  /** The tokens that writes have returned, each with the first such call. */
  private final Map<String, Integer> returnedBy = new HashMap<>();

  /** Those of them that the visit had not seen before. */
  private final Set<String> introduced = new HashSet<>();

  Ids(List<Exchange> exchanges, List<Exchange> logins) {
    this.exchanges = exchanges;
    this.routes = exchanges.stream().map(each -> Route.of(each, logins.contains(each))).toList();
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

  /** Finds out where a call got a value from. One without a name is part of a longer text. */
  Provenance trace(int call, Field field) {
    if (field.value().equals("0")) {
      return NotFound.EXISTING; // stands for "none"
    }
    if (field.name().isEmpty() && !returnedBy.containsKey(field.value())) {
      return NotFound.UNKNOWN;
    }
    searchBefore(call);
    if (!mentioned.contains(field.value())) {
      return notFound(call, field.value());
    }
    if (field.name().isEmpty()) {
      return byValueAlone(0, call, field);
    }
    String named = Names.kind(field.name());
    if (Names.isAmount(field.name())) {
      return returned(0, call, named, field)
          .map(Provenance.class::cast)
          .orElseGet(() -> byValueAlone(0, call, field));
    }
    String kind = named.isEmpty() ? subject(call) : named;
    // Some databases reuse the id of a deleted row.
    for (int i = call - 1; i >= 0; i--) {
      if (routes.get(i).isDelete()
          && hasInPath(i, kind, field.value())
          && trace(i + 1, call, kind, field) instanceof Found again
          && !again.isGuess()) {
        return again;
      }
    }
    return trace(0, call, kind, field);
  }

  private void searchBefore(int call) {
    while (mentions.size() < call) {
      mentions.add(Mentions.of(exchanges.get(mentions.size())));
      mentioned.addAll(mentions.getLast().keySet());
    }
  }

  /** Searches the responses from one call on. */
  private Provenance trace(int from, int call, String kind, Field field) {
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
    return Names.segments(exchanges.get(call).finalUri().getRawPath()).stream()
        .anyMatch(id -> returned(0, call + 1, Names.kind(id.name()), id).isPresent());
  }

  /** Tells whether an id is too long to match by chance, whatever it is about. */
  private static boolean isUnique(Field field) {
    return Names.isId(field.name()) && Tokens.isGenerated(field.value());
  }

  /** Picks among the mentions of an id in the first response that has it. */
  private Provenance choose(int call, String kind, List<Mention> same) {
    if (same.getFirst().source().isList() && !mayHaveCreated(call, kind)) {
      return changes(call).findAny().isEmpty() ? NotFound.EXISTING : NotFound.AMBIGUOUS;
    }
    return same.stream()
        .<Provenance>flatMap(each -> read(call, each).stream())
        .findFirst()
        .orElse(NotFound.AMBIGUOUS);
  }

  /** Finds a value that a write has returned under another name, or under none. */
  private Provenance byValueAlone(int from, int call, Field field) {
    String value = field.value();
    boolean hasDigit = Tokens.hasDigit(value);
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
            value.matches("\\d|[a-z]+")
                || Names.isAmount(field.name())
                || Names.isAmount(found.get().kind());
        return isDoubtful ? NotFound.AMBIGUOUS : found.get();
      }
    }
    return notFound(call, value);
  }

  private NotFound notFound(int call, String value) {
    return isIntroduced(call, value) && Tokens.hasDigit(value)
        ? NotFound.AMBIGUOUS
        : NotFound.UNKNOWN;
  }

  /** Returns how to read an id; empty if that would return another one in the recording. */
  private Optional<Found> read(int call, Mention mention) {
    Source source = mention.source();
    String kind = mention.kind().isEmpty() ? subject(call) : mention.kind();
    if (mention.regex().isEmpty()) {
      return Optional.of(new Found(call, kind, source.fromResponse(), false));
    }
    Expression regex = text(mention.regex());
    return picker(mention, isFragment(call))
        .map(
            method ->
                new Found(
                    call,
                    kind,
                    response -> method.with(source.fromResponse().apply(response), regex),
                    source.isList() && method != Symbol.ONLY_ID && !isOwn(call)));
  }

  /** Tells whether a write was answered with a piece of HTML or XML that is no list. */
  private boolean isFragment(int call) {
    Exchange exchange = exchanges.get(call);
    return isChange(call)
        && !exchange.isJson()
        && exchange.finalUri().equals(exchange.uri())
        && !exchange.responseBody().matches("(?is).*<(html|title|form|[uo]l|table|tbody)\\b.*");
  }

  /** Returns the method of the generated test that picks the id among the matches. */
  private static Optional<Symbol> picker(Mention mention, boolean isFragment) {
    String value = mention.value();
    List<String> all =
        Pattern.compile(mention.regex())
            .matcher(mention.source().text().get())
            .results()
            .map(match -> match.group(1))
            .toList();
    if (!all.contains(value)) {
      return Optional.empty();
    }
    if (mention.source().isList() && isFragment && all.stream().allMatch(value::equals)) {
      return Optional.of(Symbol.ONLY_ID);
    }
    if (mention.source().isList() && value.matches(Mentions.NUMBER)) {
      long id = Long.parseLong(value);
      return all.stream()
              .allMatch(each -> each.matches(Mentions.NUMBER) && Long.parseLong(each) <= id)
          ? Optional.of(Symbol.HIGHEST_ID)
          : Optional.empty();
    }
    if (mention.source().isList() && all.getLast().equals(value)) {
      return Optional.of(Symbol.LAST_ID);
    }
    return all.getFirst().equals(value) ? Optional.of(Symbol.FIRST_ID) : Optional.empty();
  }

  private List<Mention> mentions(int call, String kind, Field field) {
    return mentions(call, field.value())
        .filter(each -> isAbout(call, each, kind) || isUnique(field))
        .sorted(Comparator.comparing(each -> each.source().isList()))
        .toList();
  }

  private Stream<Mention> mentions(int call, String value) {
    return mentions.get(call).getOrDefault(value, List.of()).stream();
  }

  private boolean isAbout(int call, Mention mention, String kind) {
    if (!mention.kind().isEmpty()) {
      return isSameKind(mention.kind(), kind);
    }
    int lastChange = mention.source().isList() ? changes(call).max().orElse(call) : call;
    return isSameKind(subject(call), kind) || isSameKind(subject(lastChange), kind);
  }

  /** Tells whether a list may show something that this visit has added. */
  private boolean mayHaveCreated(int call, String kind) {
    return changes(call).anyMatch(i -> i >= call - 1 || isSameKind(subject(i), kind));
  }

  /** Returns the calls up to this one that may have created something. */
  private IntStream changes(int call) {
    return IntStream.rangeClosed(0, call).filter(this::isChange);
  }

  private boolean isChange(int call) {
    return routes.get(call).isChange();
  }

  private boolean hasInPath(int call, String kind, String value) {
    return routes.get(call).kindsInPath().getOrDefault(value, Set.of()).stream()
        .anyMatch(each -> isSameKind(each, kind));
  }

  private String subject(int call) {
    return routes.get(call).subject();
  }

  /** An "issuecomment" is a "comment". */
  private static boolean isSameKind(String kind, String other) {
    return (kind.isEmpty() || other.isEmpty())
        ? kind.equals(other)
        : (kind.endsWith(other) || other.endsWith(kind));
  }
}
