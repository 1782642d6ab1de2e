package io.orcastrike.importer.internal.correlate;

import static io.orcastrike.importer.internal.code.Expression.text;

import io.orcastrike.importer.internal.code.Expression;
import io.orcastrike.importer.internal.code.Expression.Identifier;
import io.orcastrike.importer.internal.code.Expression.Local;
import io.orcastrike.importer.internal.code.Scope;
import io.orcastrike.importer.internal.code.Symbol;
import io.orcastrike.importer.internal.read.Exchange;
import io.orcastrike.importer.internal.read.Field;
import io.orcastrike.importer.internal.read.Visit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * The variables of a test: its secrets, hosts and test data, and what it keeps of responses.
 *
 * <p>Calls are numbered by their place in the visit. Used by one thread.
 */
public final class Variables {
  /** A local variable and its value. */
  public record Declaration(Symbol type, Local variable, Expression value) {}

  /** The start of a cell that a spreadsheet would run, whichever separator it assumes. */
  private static final Pattern FORMULA =
      Pattern.compile("(?:^|[,;\\t\\r\\n])[\\x00-\\x20\"]*+[-=+@\uff0d\uff1d\uff0b\uff20]");

  private final List<Exchange> exchanges;
  private final Scope scope;
  private final Map<String, Identifier> hostsByOrigin = new LinkedHashMap<>();
  private final Map<String, Identifier> secretsByValue = new LinkedHashMap<>();
  private final Map<String, String> row = new LinkedHashMap<>();
  private final Map<Integer, Local> responses = new HashMap<>();
  private final Map<Integer, List<Declaration>> declarationsBefore = new HashMap<>();
  private final Map<Expression, Local> locals = new HashMap<>();
  private final Set<Local> guesses = new HashSet<>();

  /** Creates the variables for the hosts of a visit. All names are taken from the scope. */
  public Variables(Visit visit, Scope scope) {
    this.exchanges = visit.exchanges();
    this.scope = scope;
    for (String origin : visit.origins().subList(1, visit.origins().size())) {
      String label = origin.replaceFirst("^\\w+://(www\\.)?", "").replaceFirst("[.:].*", "");
      String name = (label.matches("[A-Za-z].*") ? label : "other") + " host";
      hostsByOrigin.put(origin, scope.numbered(withoutPrefix(name)));
    }
  }

  /** Returns the fields, which are named like their parameters, for the origins but the target. */
  public Map<String, Identifier> hosts() {
    return Collections.unmodifiableMap(hostsByOrigin);
  }

  /** Returns the fields for the secrets, which are named like their parameters. */
  public List<Identifier> secrets() {
    return List.copyOf(secretsByValue.values());
  }

  /** Returns the field for a secret, creating it if needed. */
  Identifier secret(String name, String value) {
    return secretsByValue.computeIfAbsent(value, _ -> scope.numbered(withoutPrefix(name)));
  }

  boolean isSecret(String value) {
    return secretsByValue.containsKey(value);
  }

  boolean isFree(String name) {
    return scope.isFree(name);
  }

  /** Makes a {@code String} of an expression that is a {@code String} or a {@code Secret}. */
  public Expression asString(Expression value) {
    boolean isSecret = value instanceof Identifier field && secretsByValue.containsValue(field);
    return isSecret ? value.invoke("reveal") : value;
  }

  /** Returns the recorded user, by the columns of the test data. */
  public Map<String, String> row() {
    return Collections.unmodifiableMap(row);
  }

  /**
   * Adds a value to the test data; empty if its column already has another, or if a spreadsheet
   * would run it. Escaping it would change what the test sends.
   */
  Optional<Expression> column(Field field) {
    if (FORMULA.matcher(field.name()).find() || FORMULA.matcher(field.value()).find()) {
      return Optional.empty();
    }
    return row.computeIfAbsent(field.name(), _ -> field.value()).equals(field.value())
        ? Optional.of(Symbol.IT.invoke("row", Symbol.USERS).invoke("text", text(field.name())))
        : Optional.empty();
  }

  /** Returns the variable for a call's response, creating it if needed. */
  public Local response(int call) {
    return responses.computeIfAbsent(call, _ -> local(Names.response(exchanges.get(call))));
  }

  /** Tells whether a later call needs the response of this one. */
  public boolean keepsResponse(int call) {
    return responses.containsKey(call);
  }

  /** Returns the variable for a string that is read from a call's response, creating it if new. */
  Local extract(int call, String name, UnaryOperator<Expression> fromResponse) {
    return declare(call + 1, Symbol.STRING, name, fromResponse.apply(response(call)));
  }

  /** Returns the variable that has a value, declared before the call unless there is one. */
  public Local declare(int call, Symbol type, String name, Expression value) {
    return locals.computeIfAbsent(
        value,
        _ -> {
          Local variable = local(name);
          declarationsBefore
              .computeIfAbsent(call, _ -> new ArrayList<>())
              .add(new Declaration(type, variable, value));
          return variable;
        });
  }

  /** Returns the variables that are declared between a call and the one before. */
  public List<Declaration> declarationsBefore(int call) {
    return declarationsBefore.getOrDefault(call, List.of());
  }

  /** Returns the variables for ids that are taken to be the newest of a list. */
  public Set<Local> guesses() {
    return Collections.unmodifiableSet(guesses);
  }

  void addGuess(Local variable) {
    guesses.add(variable);
  }

  private static Local local(String name) {
    return new Local(withoutPrefix(name));
  }

  /** Names are often those of headers, such as {@code X-Api-Key}. */
  private static String withoutPrefix(String name) {
    return name.replaceFirst("^[Xx]-", "");
  }
}
