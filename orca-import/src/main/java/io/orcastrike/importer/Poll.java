package io.orcastrike.importer;

import static io.orcastrike.importer.JavaText.quoted;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A request that was repeated until its status or a field of its JSON changed.
 *
 * @param condition the Java expression that tells whether {@code response} is the last
 * @param statuses the error statuses of the earlier responses
 */
record Poll(String condition, List<Integer> statuses, long intervalMillis, long timeoutSeconds) {
  private static final long MIN_INTERVAL_MILLIS = 100;
  private static final long MIN_TIMEOUT_SECONDS = 60;
  private static final int TIMEOUT_FACTOR = 5;

  /** Replaces the attempts of each poll with the last one. */
  static List<Exchange> merge(List<Exchange> exchanges) {
    List<Exchange> merged = new ArrayList<>();
    for (int from = 0, to; from < exchanges.size(); from = to) {
      Exchange first = exchanges.get(from);
      to = from + 1;
      while (to < exchanges.size() && isRepeated(first, exchanges.get(to))) {
        to++;
      }
      while (to > from + 1 && condition(exchanges.subList(from, to)).isEmpty()) {
        to--;
      }
      merged.add(to == from + 1 ? first : last(exchanges.subList(from, to)));
    }
    return merged;
  }

  private static boolean isRepeated(Exchange first, Exchange next) {
    return first.method().equals("GET")
        && next.method().equals("GET")
        && first.uri().equals(next.uri())
        && next.status() != 304
        && next.status() < 400;
  }

  private static Exchange last(List<Exchange> attempts) {
    long start = attempts.getFirst().startedAt();
    long millis = attempts.getLast().startedAt() - start;
    Poll poll =
        new Poll(
            condition(attempts).orElseThrow(),
            attempts.stream().map(Exchange::status).filter(each -> each >= 400).distinct().toList(),
            Math.max(1, Math.round((double) millis / (attempts.size() - 1) / MIN_INTERVAL_MILLIS))
                * MIN_INTERVAL_MILLIS,
            Math.max(MIN_TIMEOUT_SECONDS, TIMEOUT_FACTOR * millis / 1000));
    return ExchangeBuilder.builder(attempts.getLast()).startedAt(start).poll(poll).build();
  }

  /** Finds what only the last response has. Times and counters change without being waited for. */
  private static Optional<String> condition(List<Exchange> attempts) {
    Exchange last = attempts.getLast();
    List<Exchange> earlier = attempts.subList(0, attempts.size() - 1);
    if (earlier.stream().allMatch(each -> each.status() != last.status())) {
      return Optional.of("response.status() == " + last.status());
    }
    List<Map<String, String>> before =
        earlier.stream().map(each -> JsonTemplate.values(each.responseBody())).toList();
    return JsonTemplate.values(last.responseBody()).entrySet().stream()
        .filter(field -> field.getValue().matches("[A-Za-z_ -]{1,20}|100"))
        .filter(field -> isState(field.getKey()) || field.getValue().matches("true|false"))
        .filter(field -> before.stream().noneMatch(each -> each.entrySet().contains(field)))
        .min(Comparator.comparing(field -> !field.getKey().matches("(?i).*(state|status)")))
        .map(
            field ->
                "response.json(%s).orElse(\"\").equals(%s)"
                    .formatted(quoted(field.getKey()), quoted(field.getValue())));
  }

  private static boolean isState(String pointer) {
    return pointer.matches("(?i).*(stat(e|us)|phase|stage|step|result|outcome|progress|percent).*");
  }

  /** Returns the code that repeats a call. */
  String around(String call, String subject) {
    return "it.poll(%s, ofMillis(%s), ofSeconds(%s),\n    () -> %s,\n    response -> %s)"
        .formatted(
            quoted(("wait for " + subject).strip()),
            intervalMillis,
            timeoutSeconds,
            call.replace("\n", "\n    "),
            condition);
  }
}
