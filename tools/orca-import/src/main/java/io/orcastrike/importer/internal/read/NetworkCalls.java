package io.orcastrike.importer.internal.read;

import static java.util.stream.Collectors.toCollection;
import static java.util.stream.Collectors.toSet;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Reduces a recording to the calls that reached the network, each once. A browser also records what
 * its cache has answered. And a call that passes through a service worker has two entries: that of
 * the page has the response's body, and that of the worker has the cookies.
 */
final class NetworkCalls {
  /** A worker may answer from its cache, and renew that just afterwards. */
  private static final long RENEWAL_MILLIS = 1_000;

  private static final String BY_WORKER =
      "a service worker answered it; delete the call if your server did not get it";

  private record Key(String method, String address) {
    static Key of(Exchange call) {
      return new Key(call.method(), call.address());
    }
  }

  private NetworkCalls() {}

  /**
   * Returns the calls in the order in which the pages made them. One that only a cache has answered
   * stays once, since the cache of a new visitor is empty.
   *
   * @param leftOut receives the numbers of omitted calls
   */
  static List<Exchange> of(List<Exchange> recorded, Map<String, Integer> leftOut) {
    List<Exchange> answered = recorded.stream().filter(each -> each.status() > 0).toList();
    recorded.stream()
        .filter(each -> each.status() <= 0 && !each.isStatic())
        .forEach(_ -> leftOut.merge("requests that got no response", 1, Integer::sum));
    List<Exchange> merged = mergePairs(answered);
    boolean showsWorker = merged.size() < answered.size();
    Set<Key> sent =
        merged.stream()
            .filter(each -> !isCopy(each, showsWorker))
            .map(Key::of)
            .collect(toCollection(HashSet::new));
    List<Exchange> calls = new ArrayList<>();
    for (Exchange each : merged) {
      if (each.responder() == Responder.NETWORK) {
        calls.add(each);
      } else if (!isCopy(each, showsWorker)) {
        calls.add(each.withDifference(BY_WORKER));
      } else if (sent.add(Key.of(each))) {
        calls.add(
            each.withDifference(
                each.responder() == Responder.WORKER
                    ? BY_WORKER
                    : "a cache answered it; the test sends it once"));
      } else if (!each.isStatic()) {
        leftOut.merge("calls that a cache answered", 1, Integer::sum);
      }
    }
    return calls;
  }

  /**
   * Tells whether a call was answered without the server.
   *
   * @param showsWorker whether the recording has the requests of the worker
   */
  private static boolean isCopy(Exchange call, boolean showsWorker) {
    return !call.isWrite()
        && switch (call.responder()) {
          case NETWORK -> false;
          case CACHE, WORKER_CACHE -> true;
          case WORKER -> showsWorker;
        };
  }

  /** Puts each request of a worker in the place of the page's request that it passes on. */
  private static List<Exchange> mergePairs(List<Exchange> recorded) {
    List<Exchange> merged = new ArrayList<>();
    Map<Key, List<Integer>> unpaired = new HashMap<>();
    for (Exchange each : recorded) {
      List<Integer> pages = unpaired.computeIfAbsent(Key.of(each), _ -> new ArrayList<>());
      if (each.responder().isWorker()) {
        pages.add(merged.size());
        merged.add(each);
        continue;
      }
      Optional<Integer> page =
          pages.stream()
              .filter(at -> mayPassOn(each, merged.get(at)))
              .max(
                  Comparator.comparing((Integer at) -> merged.get(at).body().equals(each.body()))
                      .thenComparing(at -> merged.get(at).endedAt() >= each.startedAt()));
      if (page.isPresent()) {
        merged.set(page.get(), merge(merged.get(page.get()), each));
        pages.removeIf(page.get()::equals);
      } else {
        merged.add(each);
      }
    }
    return merged;
  }

  /** A worker may keep a write, and send it much later. */
  private static boolean mayPassOn(Exchange worker, Exchange page) {
    return worker.startedAt() <= page.endedAt() + RENEWAL_MILLIS
        || (worker.isWrite() && worker.body().equals(page.body()));
  }

  private static Exchange merge(Exchange page, Exchange worker) {
    Map<String, String> headers = Headers.copyOf(worker.headers());
    headers.remove("Sec-Fetch-Dest"); // "empty" even for a page
    ExchangeBuilder call =
        ExchangeBuilder.builder(worker)
            .headers(headers)
            .receivedUuids(
                Stream.of(page, worker)
                    .flatMap(each -> each.receivedUuids().stream())
                    .collect(toSet()))
            .startedAt(page.startedAt())
            .answeredAt(page.answeredAt())
            .endedAt(page.endedAt());
    if (worker.body().isEmpty() && !page.body().isEmpty()) {
      call.content(page.content()).differences(page.differences());
    }
    if (worker.responseBody().isEmpty()
        && (worker.status() == page.status() || worker.status() == 304)) {
      call.responseContent(page.responseContent());
    }
    return call.build();
  }
}
