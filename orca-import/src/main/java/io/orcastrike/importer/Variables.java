package io.orcastrike.importer;

import static io.orcastrike.importer.JavaText.quoted;

import io.orcastrike.importer.ValueFinder.Extractor;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Decides how a test supplies each recorded value: as a secret, a test data column, a variable from
 * an earlier response (correlation), or a literal.
 *
 * <p>Calls are numbered by their place in the visit. Used by one thread.
 */
final class Variables {
  private static final Pattern USER =
      Pattern.compile("(?i)(.*[^a-z])?(user|login|log|e-?mail|account)(.?name|.?id)?]?");

  /** Within a text: a number in a path, after a name, or in a list of numbers. */
  private static final Pattern EMBEDDED_ID =
      Pattern.compile(
          "(?:(?<path>(?:/[A-Za-z_-]+){1,4}/)|\\b(?<name>\\w{1,40})[\"']? ?[:=>] ?[\"']?)"
              + "(?<id>\\d{1,18})\\b");

  private static final List<String> ORDINALS =
      List.of("", "second", "third", "fourth", "fifth", "sixth", "seventh", "eighth", "ninth");
  private static final Pattern STAND_IN = Pattern.compile("\1(\\w+) \\d+\1");
  private static final int MAX_CODE_LENGTH = 72;

  private record Declaration(String type, String name, String code) {}

  private final List<Exchange> exchanges;
  private final Ids ids;
  private final Map<String, String> namesByStandIn = new HashMap<>();
  private int standIns;
  private final Map<String, String> hostsByOrigin = new LinkedHashMap<>();
  private final Set<String> passwordInputs = new HashSet<>();
  private final Set<String> names =
      new HashSet<>(Set.of("it", "user", "http", "users", "drone", "target"));
  private final Map<Integer, String> responses = new HashMap<>();
  private final Map<Integer, List<Declaration>> declarations = new HashMap<>();
  private final Set<String> guesses = new HashSet<>();
  private final Map<String, String> localsByCode = new HashMap<>();
  private final Map<String, String> localsByValue = new HashMap<>();
  private final Map<String, String> secretsByValue = new LinkedHashMap<>();
  private final Map<String, String> row = new LinkedHashMap<>();

  Variables(List<Exchange> exchanges) {
    this.exchanges = exchanges;
    exchanges.forEach(each -> passwordInputs.addAll(each.passwordInputs()));
    this.ids = new Ids(exchanges, exchanges.stream().filter(this::isLogin).toList());
  }

  /** Returns the names of the secrets that the test asks for. */
  Collection<String> secrets() {
    return secretsByValue.values();
  }

  /** Returns the recorded user, by the columns of the test data. */
  Map<String, String> row() {
    return row;
  }

  boolean isPassword(String name) {
    return passwordInputs.contains(name) || Secrets.isPassword(name);
  }

  private boolean isLogin(Exchange exchange) {
    return JsonTemplate.parse(exchange.body())
        .map(JsonTemplate::fields)
        .orElseGet(() -> Field.parse(exchange.sends("urlencoded") ? exchange.body() : ""))
        .stream()
        .anyMatch(field -> isPassword(field.name()));
  }

  /** Returns the name of the parameter, and of its field, for an origin other than the target. */
  String host(String origin) {
    String label = origin.replaceFirst("^\\w+://(www\\.)?", "").replaceFirst("[.:].*", "");
    return hostsByOrigin.computeIfAbsent(
        origin, unknown -> unique((label.matches("[A-Za-z].*") ? label : "other") + " host"));
  }

  /**
   * Returns the code for a value that a call sends: a {@code String} or a {@code Secret}.
   *
   * @param isLogin whether a password is sent beside it
   */
  String code(int call, Field field, boolean isLogin) {
    String name = field.name();
    String value = field.value();
    if (value.matches("|true|false")) {
      return quoted(value);
    }
    if (isPassword(name) && !Secrets.isKeyName(name)) {
      return secret("password", value);
    }
    if (isLogin && USER.matcher(name).matches() && row.getOrDefault(name, value).equals(value)) {
      row.put(name, value);
      return "it.row(users).text(%s)".formatted(quoted(name));
    }
    // A password like "admin" may also be a name or path.
    boolean isRepeated = secretsByValue.containsKey(value) && ValueFinder.isGenerated(value);
    return correlate(call, field)
        .orElseGet(
            () -> isRepeated || Secrets.isKey(field) ? secret(name, value) : embed(call, value));
  }

  /** Makes a {@code String} of what {@link #code} returns. */
  String asString(String code) {
    return secretsByValue.containsValue(code) ? code + ".reveal()" : code;
  }

  /** Returns the code for a text, with variables for the credentials and tokens within it. */
  String embed(int call, String text) {
    JavaText.Concatenation joined = new JavaText.Concatenation();
    int from = 0;
    for (Secrets.Span span : Secrets.candidates(text)) {
      Field field = span.field();
      boolean isSecret =
          Secrets.isPassword(field.name())
              || Secrets.isKey(field)
              || secretsByValue.containsKey(field.value());
      Optional<String> code =
          isSecret ? Optional.of(asString(code(call, field, false))) : correlate(call, field);
      if (code.isPresent() && !code.get().equals(quoted(field.value()))) {
        addWithIds(call, text.substring(from, span.from()), joined);
        joined.code(code.get());
        from = span.to();
      }
    }
    addWithIds(call, text.substring(from), joined);
    return joined.toString();
  }

  /** Adds a text, with variables for the ids within it. */
  private void addWithIds(int call, String text, JavaText.Concatenation joined) {
    int from = 0;
    for (Matcher found = EMBEDDED_ID.matcher(text); found.find(); ) {
      Field field =
          found.group("path") == null
              ? new Field(found.group("name"), found.group("id"))
              : Ids.segment(found.group("path"), found.group("id"));
      Optional<String> code = Names.isId(field.name()) ? id(call, field) : Optional.empty();
      if (code.isPresent()) {
        joined.text(text.substring(from, found.start("id"))).code(code.get());
        from = found.end();
      }
    }
    joined.text(text.substring(from));
  }

  /** Returns the variable for a value that is a key by its form alone. */
  Optional<String> knownKey(Field field) {
    return Optional.of(field.value()).filter(Secrets::isKnownKey).map(key -> secret("token", key));
  }

  /** Returns the variable for a secret. */
  String secret(String name, String value) {
    return secretsByValue.computeIfAbsent(value, unknown -> unique(name));
  }

  /** Returns the code for a value that an earlier response had, or that a cookie has. */
  Optional<String> correlate(int call, Field field) {
    String value = field.value();
    if (localsByValue.containsKey(value)) {
      return Optional.of(localsByValue.get(value));
    }
    if (Names.isId(field.name()) && value.matches("\\d+(,\\d+){1,99}")) {
      return idList(call, field);
    }
    Optional<String> id = id(call, field);
    if (id.isPresent() || !ValueFinder.isGenerated(value)) {
      return id;
    }
    for (int i = call - 1; i >= 0; i--) {
      Optional<Extractor> found = ValueFinder.find(exchanges.get(i), value);
      if (found.isPresent()) {
        String name = found.get().name().isEmpty() ? field.name() : found.get().name();
        String local = declare(i, "String", name, found.get().code().apply(response(i)));
        localsByValue.put(value, local);
        return Optional.of(local);
      }
    }
    return call > 0 ? ValueFinder.inCookies(exchanges.get(call), value) : Optional.empty();
  }

  /** Returns the variable for an id that an earlier response introduced. */
  Optional<String> id(int call, Field field) {
    if (!(trace(call, field) instanceof Ids.Found found)) {
      return Optional.empty();
    }
    String code = found.code().apply(response(found.call()));
    boolean isNamed = Names.isId(field.name()) && !Names.kind(field.name()).isEmpty();
    String name = isNamed ? field.name().replaceFirst("s\\W*$", "") : found.kind() + " id";
    String local = declare(found.call(), "String", name, code);
    if (found.isGuess()) {
      guesses.add(local);
    }
    return Optional.of(local);
  }

  private Optional<String> idList(int call, Field field) {
    List<String> codes =
        Stream.of(field.value().split(",", -1))
            .map(each -> id(call, new Field(field.name(), each)).orElse(quoted(each)))
            .toList();
    return Optional.of("String.join(\",\", %s)".formatted(String.join(", ", codes)))
        .filter(code -> !codes.stream().allMatch(each -> each.startsWith("\"")));
  }

  /** Finds out where a call got an id from, without declaring a variable. */
  Ids.Origin trace(int call, Field field) {
    return ids.trace(call, field);
  }

  /** Returns the variable for a call's response, creating it if needed. */
  String response(int call) {
    return responses.computeIfAbsent(
        call, unknown -> variable(Names.response(exchanges.get(call))));
  }

  /** Tells whether a later call needs the response of this one. */
  boolean isUsed(int call) {
    return responses.containsKey(call);
  }

  /** Returns the supplier variable for this code, declared before the call if new. */
  String supplier(int call, String code) {
    return declare(call - 1, "Supplier<HttpCall>", "api", "() -> " + code);
  }

  private String declare(int after, String type, String wanted, String code) {
    String name = localsByCode.get(code);
    if (name == null) {
      name = variable(wanted);
      localsByCode.put(code, name);
      declarations
          .computeIfAbsent(after, unknown -> new ArrayList<>())
          .add(new Declaration(type, name, code));
    }
    return name;
  }

  /** Returns the lines that declare variables after a call; -1: before the first. */
  String declarations(int after) {
    StringBuilder lines = new StringBuilder();
    for (Declaration each : declarations.getOrDefault(after, List.of())) {
      if (guesses.contains(each.name())) {
        lines.append(RecordedValues.GUESSED.comment("%s").formatted(each.name()));
      }
      String gap =
          each.code().length() > MAX_CODE_LENGTH && !each.code().contains("\n") ? "\n    " : " ";
      lines.append("%s %s =%s%s;\n".formatted(each.type(), each.name(), gap, each.code()));
    }
    return lines.toString();
  }

  /** Returns a stand-in for a variable, which {@link #named} replaces. */
  private String variable(String wanted) {
    return "\1%s %s\1".formatted(JavaText.name(wanted.replaceFirst("^[Xx]-", "")), standIns++);
  }

  /** Names the variables in the order of the source: {@code taskId}, then {@code secondTaskId}. */
  String named(String code) {
    return STAND_IN
        .matcher(code)
        .replaceAll(
            found ->
                namesByStandIn.computeIfAbsent(found.group(), unknown -> next(found.group(1))));
  }

  private String next(String name) {
    return ORDINALS.stream()
        .map(
            ordinal ->
                ordinal.isEmpty()
                    ? name
                    : ordinal + Character.toUpperCase(name.charAt(0)) + name.substring(1))
        .filter(free -> !names.contains(free))
        .findFirst()
        .map(this::unique)
        .orElseGet(() -> unique(name));
  }

  private String unique(String text) {
    String name = JavaText.name(text.replaceFirst("^[Xx]-", ""));
    String free = name;
    for (int i = 2; !names.add(free); i++) {
      free = name + i;
    }
    return free;
  }
}
