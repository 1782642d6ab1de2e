package io.orcastrike.importer.internal.read;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the requests that were repeated until their response changed. */
final class PollFinder {
  private static final long MIN_INTERVAL_MILLIS = 100;
  private static final long MIN_TIMEOUT_SECONDS = 60;
  private static final int TIMEOUT_FACTOR = 5;

  private static final Pattern CACHE_BUSTER =
      Pattern.compile(
          "(?i)(?<=[?&])(?:(_?t?|ts|timestamp|cb|\\w*(?:cache|bust)\\w*)=)?(\\d{10})(?:\\d{3})?(?=&|$)");
  private static final long NOW_SECONDS = 5;

  private final IdentityHashMap<Exchange, List<Poll.Condition>> parsed = new IdentityHashMap<>();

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

  /**
   * Adds the longest poll that the rest begins with, or else the requests that are like its first;
   * returns how many it took.
   */
  private int mergeFirst(List<Exchange> rest, List<Exchange> merged) {
    Exchange first = rest.getFirst();
    if (rest.size() == 1 || !isRepeated(first, rest.get(1))) {
      merged.add(first);
      return 1;
    }
    Set<Poll.Condition> seen = new HashSet<>(conditions(first));
    Poll.Condition until = null;
    int attempts = 0;
    int alike = 1;
    for (int i = 1; i < rest.size() && isRepeated(first, rest.get(i)); i++) {
      List<Poll.Condition> met = conditions(rest.get(i));
      Optional<Poll.Condition> unseen =
          met.stream().filter(each -> !seen.contains(each)).findFirst();
      if (unseen.isPresent()) {
        until = unseen.get();
        attempts = i + 1;
      } else if (alike == i && met.equals(conditions(first))) {
        alike++;
      }
      seen.addAll(met);
    }
    if (until == null) {
      merged.addAll(rest.subList(0, alike));
      return alike;
    }
    merged.add(asPoll(rest.subList(0, attempts), until));
    return attempts;
  }

  private static boolean isRepeated(Exchange first, Exchange next) {
    return first.method().equals("GET")
        && next.method().equals("GET")
        && withoutCacheBuster(first).equals(withoutCacheBuster(next))
        && next.status() < 400;
  }

  /** An earlier time is rather a position in a list, but jQuery counts "_" from the page's load. */
  private static String withoutCacheBuster(Exchange call) {
    return CACHE_BUSTER
        .matcher(call.uri().toString())
        .replaceAll(
            found -> {
              long age = call.startedAt() / 1_000 - Long.parseLong(found.group(2));
              return "_".equals(found.group(1)) || Math.abs(age) <= NOW_SECONDS ? "" : "$0";
            });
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
    return ExchangeBuilder.builder(attempts.getLast())
        .startedAt(start)
        .answeredAt(attempts.getFirst().answeredAt())
        .poll(poll)
        .build();
  }

  /**
   * Returns what a client may have waited for in a response, the likeliest first. Times and
   * counters change without being waited for.
   */
  private List<Poll.Condition> conditions(Exchange attempt) {
    return parsed.computeIfAbsent(
        attempt,
        _ ->
            Stream.<Poll.Condition>concat(
                    // A poll of the test has no cache, so it gets 200 in place of 304.
                    Stream.of(new Poll.HasStatus(attempt.status() == 304 ? 200 : attempt.status())),
                    JsonScalars.values(attempt.responseBody()).entrySet().stream()
                        .filter(each -> isState(each.getKey(), each.getValue()))
                        .sorted(
                            Comparator.comparing(
                                each -> !each.getKey().matches("(?i).*(state|status)")))
                        .map(each -> new Poll.HasValue(each.getKey(), each.getValue())))
                .toList());
  }

  private static boolean isState(String pointer, String value) {
    return value.matches("true|false")
        || (value.matches("[A-Za-z_ -]{1,20}|100")
            && pointer.matches(
                "(?i).*(stat(e|us)|phase|stage|step|result|outcome|progress|percent).*"));
  }
}
