package io.orcastrike.importer.internal.write;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toSet;

import io.orcastrike.importer.internal.correlate.Names;
import io.orcastrike.importer.internal.correlate.Tokens;
import io.orcastrike.importer.internal.read.Exchange;
import io.orcastrike.importer.internal.read.Visit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Names the steps of a visit after what they do. */
final class Actions {
  /** A method, and the segments of a path with each id left empty. */
  private record Route(String method, List<String> segments) {}

  private final Map<Optional<String>, Set<Route>> routes;

  Actions(Visit visit) {
    this.routes =
        visit.exchanges().stream()
            .filter(Exchange::isWrite)
            .collect(groupingBy(Names::action, mapping(Actions::route, toSet())));
  }

  private static Route route(Exchange write) {
    Stream<String> segments = Stream.of(write.uri().getPath().split("/", -1));
    return new Route(
        write.method(), segments.map(each -> Tokens.hasDigit(each) ? "" : each).toList());
  }

  /** Returns what a call does, such as "create task", unless another route does the same. */
  Optional<String> of(Exchange call) {
    Optional<String> operation = Names.operation(call);
    if (operation.isPresent() || !call.isWrite() || !call.hasResponse()) {
      return operation;
    }
    Optional<String> action = Names.action(call);
    return routes.getOrDefault(action, Set.of()).size() == 1 ? action : Optional.empty();
  }
}
