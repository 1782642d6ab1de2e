package io.orcastrike.importer.internal.read;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds the requests that were repeated until their response changed. */
final class PollFinder {
  private static final long MIN_INTERVAL_MILLIS = 100;
  private static final long MIN_TIMEOUT_SECONDS = 60;
  private static final int TIMEOUT_FACTOR = 5;

  private final IdentityHashMap<Exchange, Map<String, String>> parsed = new IdentityHashMap<>();

  private PollFinder() {}

  /** Replaces the attempts of each poll with the last one. */
  static List<Exchange> merge(List<Exchange> exchanges) {
    PollFinder finder = new PollFinder();
    List<Exchange> merged = new ArrayList<>();
    for (int from = 0; from < exchanges.size(); ) {
      from += finder.mergeFirst(exchanges.subList(from, exchanges.size()), merged);
    }
    return merged;
  }

  /** Adds the longest poll that the rest begins with, or one request; returns how many it took. */
  private int mergeFirst(List<Exchange> rest, List<Exchange> merged) {
    Exchange first = rest.getFirst();
    long repeats = rest.stream().skip(1).takeWhile(next -> isRepeated(first, next)).count();
    for (int count = (int) repeats + 1; count > 1; count--) {
      List<Exchange> attempts = rest.subList(0, count);
      Optional<Poll.Condition> condition = condition(attempts);
      if (condition.isPresent()) {
        merged.add(asPoll(attempts, condition.get()));
        return count;
      }
    }
    merged.add(first);
    return 1;
  }

  private static boolean isRepeated(Exchange first, Exchange next) {
    return first.method().equals("GET")
        && next.method().equals("GET")
        && first.uri().equals(next.uri())
        && next.status() != 304
        && next.status() < 400;
  }

  private static Exchange asPoll(List<Exchange> attempts, Poll.Condition condition) {
    long start = attempts.getFirst().startedAt();
    long millis = attempts.getLast().startedAt() - start;
    Poll poll =
        new Poll(
            condition,
            attempts.stream().map(Exchange::status).filter(each -> each >= 400).distinct().toList(),
            Math.max(1, Math.round((double) millis / (attempts.size() - 1) / MIN_INTERVAL_MILLIS))
                * MIN_INTERVAL_MILLIS,
            Math.max(MIN_TIMEOUT_SECONDS, TIMEOUT_FACTOR * millis / 1000));
    return ExchangeBuilder.builder(attempts.getLast()).startedAt(start).poll(poll).build();
  }

  /** Finds what only the last response has. Times and counters change without being waited for. */
  private Optional<Poll.Condition> condition(List<Exchange> attempts) {
    Exchange last = attempts.getLast();
    List<Exchange> earlier = attempts.subList(0, attempts.size() - 1);
    if (earlier.stream().allMatch(each -> each.status() != last.status())) {
      return Optional.of(new Poll.HasStatus(last.status()));
    }
    return states(last).entrySet().stream()
        .filter(
            state -> earlier.stream().noneMatch(each -> states(each).entrySet().contains(state)))
        .min(Comparator.comparing(state -> !state.getKey().matches("(?i).*(state|status)")))
        .map(state -> new Poll.HasValue(state.getKey(), state.getValue()));
  }

  /** Returns the values of a response that a client may wait for, by their pointers. */
  private Map<String, String> states(Exchange attempt) {
    return parsed.computeIfAbsent(
        attempt,
        unknown -> {
          Map<String, String> values = new LinkedHashMap<>(JsonText.values(attempt.responseBody()));
          values.entrySet().removeIf(each -> !isState(each.getKey(), each.getValue()));
          return values;
        });
  }

  private static boolean isState(String pointer, String value) {
    return value.matches("true|false")
        || (value.matches("[A-Za-z_ -]{1,20}|100")
            && pointer.matches(
                "(?i).*(stat(e|us)|phase|stage|step|result|outcome|progress|percent).*"));
  }
}
