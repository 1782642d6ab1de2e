package io.orcastrike.importer.internal.write;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toSet;

import io.orcastrike.importer.internal.correlate.Names;
import io.orcastrike.importer.internal.correlate.Tokens;
import io.orcastrike.importer.internal.read.Exchange;
import io.orcastrike.importer.internal.read.Field;
import io.orcastrike.importer.internal.read.RecordedBody;
import io.orcastrike.importer.internal.read.Visit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Names the steps of a visit after what they do. Used by one thread. */
final class Actions {
  /** A method, an origin, and the segments of a path with each id left empty. */
  private record Route(String method, String origin, List<String> segments) {}

  private record Input(List<Field> query, RecordedBody body) {}

  private final Map<Optional<String>, Set<Route>> routes;
  private final Map<String, Route> owners = new HashMap<>();
  private final Map<String, List<Input>> writesByAddress = new HashMap<>();

  Actions(Visit visit) {
    this.routes =
        visit.exchanges().stream()
            .filter(Exchange::isWrite)
            .collect(groupingBy(Names::action, mapping(Actions::route, toSet())));
  }

  private static Route route(Exchange call) {
    Stream<String> segments = Stream.of(call.uri().getPath().split("/", -1));
    return new Route(
        call.method(),
        call.origin(),
        segments.map(each -> Tokens.hasDigit(each) ? "" : each).toList());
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

  /**
   * Returns " (2)" for the second different POST or PATCH to an address, and so on, since some
   * applications send every click to one address. Returns "" if the method, the status or a named
   * operation tells what the call does: its input is then only data.
   */
  String suffix(Exchange call) {
    if (!call.method().matches("POST|PATCH")
        || call.status() == 201
        || Names.operation(call).isPresent()) {
      return "";
    }
    String address =
        call.method() + " " + call.origin() + call.uri().getRawPath().replaceAll(";[^/]*", "");
    List<Input> inputs = writesByAddress.computeIfAbsent(address, _ -> new ArrayList<>());
    Input input = new Input(call.query(), call.content());
    if (!inputs.contains(input)) {
      inputs.add(input);
    }
    int number = inputs.indexOf(input) + 1;
    return number == 1 ? "" : " (" + number + ")";
  }

  /**
   * Returns a step name that no other route has. If "edit" is taken, it is "edit (POST)" for
   * another method, and otherwise "edit 2".
   */
  String claim(String action, Exchange call) {
    Route route = route(call);
    boolean hasOtherMethod = !owners.getOrDefault(action, route).method().equals(route.method());
    String base = hasOtherMethod ? "%s (%s)".formatted(action, route.method()) : action;
    String name = base;
    for (int n = 2; !owners.computeIfAbsent(name, _ -> route).equals(route); n++) {
      name = base + " " + n;
    }
    return name;
  }
}
