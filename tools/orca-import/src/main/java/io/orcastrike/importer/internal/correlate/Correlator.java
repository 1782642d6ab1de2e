package io.orcastrike.importer.internal.correlate;

import static io.orcastrike.importer.internal.code.Expression.text;

import io.orcastrike.importer.internal.code.Expression;
import io.orcastrike.importer.internal.code.Expression.Local;
import io.orcastrike.importer.internal.read.Exchange;
import io.orcastrike.importer.internal.read.Field;
import io.orcastrike.importer.internal.read.Revalidations;
import io.orcastrike.importer.internal.read.Visit;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the values that a visit sends in its earlier responses, and declares variables for them.
 *
 * <p>Calls are numbered by their place in the visit. Used by one thread.
 */
public final class Correlator {
  private final List<Exchange> exchanges;
  private final Variables variables;
  private final Passwords passwords;
  private final Ids ids;
  private final OwnIds ownIds;
  private final List<ValueFinder> finders;
  private final SeenValues seen;

  /** A generated value is the same thing wherever it recurs, which a short id need not be. */
  private final Map<String, Local> generated = new HashMap<>();

  /** For each value that was searched for, the call before which no response has it. */
  private final Map<String, Integer> searchedBefore = new HashMap<>();

  /** The last call that sends each value in its URL or as a header. */
  private final Map<String, Integer> lastSentBy = new HashMap<>();

  /** Creates a correlator that adds to these variables. */
  public Correlator(Visit visit, Variables variables) {
    this.exchanges = visit.exchanges();
    this.ownIds = new OwnIds(visit.newUuids());
    this.variables = variables;
    this.passwords = new Passwords(exchanges, variables);
    this.ids = new Ids(exchanges, passwords.logins());
    this.finders = exchanges.stream().map(ValueFinder::new).toList();
    this.seen = new SeenValues(exchanges);
    for (int i = 0; i < exchanges.size(); i++) {
      Exchange each = exchanges.get(i);
      for (Field field : each.query()) {
        lastSentBy.put(field.value(), i);
      }
      for (String value : each.uri().getPath().split("/", -1)) {
        lastSentBy.put(value, i);
      }
      for (String value : each.headers().values()) {
        lastSentBy.put(value, i);
      }
    }
  }

  /** Starts on the values of a call. Calls must be taken in order. */
  public CallValues valuesOf(int call) {
    Exchange exchange = exchanges.get(call);
    ownIds.of(exchange).forEach(id -> generated.put(id.value(), variables.ownId(call, id.name())));
    QueryTimes times =
        new QueryTimes(exchanges.subList(0, call), exchange, () -> variables.now(call));
    return new CallValues(call, exchange, this, variables, passwords, times);
  }

  /** Returns the expression for a value that an earlier response had, or that a cookie has. */
  Optional<Expression> find(int call, Field field) {
    // The cookies of a curl command are sent as they are, so the user does not have them.
    Exchange request = exchanges.get(call);
    boolean mayBeInCookie = call > 0 && request.curl() == null && Tokens.isGenerated(field.value());
    return variable(call, field)
        .or(() -> mayBeInCookie ? ValueFinder.inCookies(request, field.value()) : Optional.empty());
  }

  /** Returns the variable for a value that an earlier response had, or that the test makes up. */
  Optional<Expression> variable(int call, Field field) {
    String value = field.value();
    if (generated.containsKey(value)) {
      return Optional.of(generated.get(value));
    }
    String validator = Revalidations.VALIDATORS.get(field.name().toLowerCase(Locale.ROOT));
    Optional<Expression> id = validator == null ? id(call, field) : header(call, validator, value);
    if (id.isPresent() || !Tokens.isGenerated(value)) {
      return id;
    }
    int from = Objects.requireNonNullElse(searchedBefore.put(value, call), 0);
    for (int i : earlier(from, call)) {
      Optional<ValueFinder.Extractor> found = finders.get(i).find(value);
      if (found.isPresent()) {
        String name = found.get().name().isEmpty() ? field.name() : found.get().name();
        Local variable = variables.extract(i, name, found.get().fromResponse());
        generated.put(value, variable);
        return Optional.of(variable);
      }
    }
    return Optional.empty();
  }

  /** Returns a value that the test makes up, in a variable if a later call sends it again. */
  Expression fresh(int call, Field recorded, Expression value) {
    return lastSentBy.getOrDefault(recorded.value(), call) > call
        ? generated.computeIfAbsent(
            recorded.value(), _ -> variables.fresh(call, recorded.name(), value))
        : value;
  }

  /**
   * Returns the calls from one to before another, the latest first, but last those that had no
   * answer by then.
   */
  private int[] earlier(int from, int call) {
    long start = exchanges.get(call).startedAt();
    IntPredicate isAnswered = i -> exchanges.get(i).answeredAt() <= start;
    return Stream.of(isAnswered, isAnswered.negate())
        .flatMapToInt(is -> IntStream.iterate(call - 1, i -> i >= from, i -> i - 1).filter(is))
        .toArray();
  }

  /** Returns the variable for a hidden field of an earlier page, which a write sends back. */
  Optional<Expression> hiddenField(int call, Field field) {
    for (int i = call - 1; i >= 0 && exchanges.get(call).isWrite(); i--) {
      Optional<ValueFinder.Extractor> found = finders.get(i).inHiddenField(field);
      if (found.isPresent()) {
        return Optional.of(variables.extract(i, field.name(), found.get().fromResponse()));
      }
    }
    return Optional.empty();
  }

  /** Returns the earlier exchange whose response had a value that a call sends as recorded. */
  Optional<Exchange> source(int call, Field field) {
    return seen.source(call, field);
  }

  /** Returns the expression for a word or number within a text, where more may match by chance. */
  Optional<Expression> token(int call, Field field) {
    boolean isOwn = variables.ownIds().contains(generated.get(field.value()));
    return isOwn || ids.isIntroduced(call, field.value()) ? find(call, field) : id(call, field);
  }

  /** Returns the variable for an id that an earlier response introduced. */
  Optional<Expression> id(int call, Field field) {
    if (!(trace(call, field) instanceof Provenance.Found found)) {
      return Optional.empty();
    }
    boolean isNamed = Names.isId(field.name()) && !Names.kind(field.name()).isEmpty();
    String kind = found.kind() + (Names.isAmount(field.name()) ? "" : " id");
    String name = isNamed ? field.name().replaceFirst("s\\W*$", "") : kind;
    Local variable = variables.extract(found.call(), name, found.fromResponse());
    if (found.isGuess()) {
      variables.addGuess(variable);
    }
    return Optional.of(variable);
  }

  /** Finds out where a call got an id from, without declaring a variable. */
  Provenance trace(int call, Field field) {
    return ids.trace(call, field);
  }

  /** Returns the variable for the latest such header of a response, preferably of the same path. */
  private Optional<Expression> header(int call, String name, String value) {
    String path = exchanges.get(call).uri().getPath();
    // A server that no longer sends a validator is not broken; it ignores an empty condition.
    UnaryOperator<Expression> read =
        exchanges.get(call).isConditional()
            ? response -> response.invoke("header", text(name)).invoke("orElse", text(""))
            : ValueFinder.header(name);
    return IntStream.range(0, call)
        .boxed()
        .filter(i -> !exchanges.get(i).isConditional())
        .filter(i -> value.equals(exchanges.get(i).responseHeaders().get(name)))
        .max(
            Comparator.comparing((Integer i) -> exchanges.get(i).uri().getPath().equals(path))
                .thenComparing(i -> i))
        .map(i -> variables.extract(i, Names.noun(path) + " " + name, read));
  }
}
