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
import java.util.TreeSet;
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
  private final Map<Integer, List<Declaration>> declarationsAfter = new HashMap<>();
  private final Map<Expression, Local> locals = new HashMap<>();
  private final Set<Local> guesses = new HashSet<>();
  private final Set<Local> ownIds = new HashSet<>();
  private final Set<Field> cookies = new HashSet<>();
  private final Set<String> times = new TreeSet<>();

  /** The latest call whose response each variable needs. */
  private final Map<Local, Integer> sources = new HashMap<>();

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
    Local response =
        responses.computeIfAbsent(call, _ -> local(Names.response(exchanges.get(call))));
    sources.put(response, call);
    return response;
  }

  /** Tells whether a later call needs the response of this one. */
  public boolean keepsResponse(int call) {
    return responses.containsKey(call);
  }

  /** Returns the variable for a string that is read from a call's response, creating it if new. */
  Local extract(int call, String name, UnaryOperator<Expression> fromResponse) {
    return locals.computeIfAbsent(
        fromResponse.apply(response(call)),
        value -> add(declarationsAfter, call, Symbol.STRING, name, value));
  }

  /** Returns the variable that has a value, declared before the call unless there is one. */
  public Local declare(int call, Symbol type, String name, Expression value) {
    return locals.computeIfAbsent(value, _ -> add(declarationsBefore, call, type, name, value));
  }

  /** Declares a variable for the time at which a call is sent. */
  Local now(int call) {
    return add(declarationsBefore, call, Symbol.INSTANT, "now", Symbol.INSTANT.invoke("now"));
  }

  /** Declares a variable for a string that the test makes up for a call. */
  Local fresh(int call, String name, Expression value) {
    return add(declarationsBefore, call, Symbol.STRING, name, value);
  }

  /** Declares a variable for an id that the test makes up for a call. */
  Local ownId(int call, String name) {
    Local id = fresh(call, name, CallValues.RANDOM_UUID);
    ownIds.add(id);
    return id;
  }

  private Local add(
      Map<Integer, List<Declaration>> place, int call, Symbol type, String name, Expression value) {
    Local variable = local(name);
    sources.put(variable, latestSource(value));
    place.computeIfAbsent(call, _ -> new ArrayList<>()).add(new Declaration(type, variable, value));
    return variable;
  }

  /** Returns the latest call whose response an expression needs; -1 if it needs none. */
  public int latestSource(Expression expression) {
    return expression.locals().mapToInt(each -> sources.getOrDefault(each, -1)).max().orElse(-1);
  }

  /** Returns the variables that are declared for a call, just before it. */
  public List<Declaration> declarationsBefore(int call) {
    return declarationsBefore.getOrDefault(call, List.of());
  }

  /** Returns the variables that are read from the response of a call. */
  public List<Declaration> declarationsAfter(int call) {
    return declarationsAfter.getOrDefault(call, List.of());
  }

  /** Returns the variables for ids that the test makes up. */
  public Set<Local> ownIds() {
    return Collections.unmodifiableSet(ownIds);
  }

  /** Returns the recorded cookies that the test sends in place of a script. */
  public Set<Field> cookies() {
    return Collections.unmodifiableSet(cookies);
  }

  /** Returns the names of the fields whose times move with the clock. */
  public Set<String> times() {
    return Collections.unmodifiableSet(times);
  }

  void addTime(String name) {
    times.add(name);
  }

  void addCookie(Field cookie) {
    cookies.add(cookie);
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
