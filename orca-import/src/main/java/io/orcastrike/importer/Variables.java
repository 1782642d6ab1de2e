package io.orcastrike.importer;

import static io.orcastrike.importer.JavaText.quoted;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.orcastrike.importer.Secrets.Span;
import io.orcastrike.importer.ValueFinder.Extractor;
import java.util.ArrayList;
import java.util.Base64;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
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

  private static final List<String> ORDINALS =
      List.of("", "second", "third", "fourth", "fifth", "sixth", "seventh", "eighth", "ninth");
  private static final Pattern STAND_IN = Pattern.compile("\1(\\w+) \\d+\1");
  private static final int MIN_PASSWORD_LENGTH = 4;
  private static final int MAX_CODE_LENGTH = 72;

  /** A byte sequence of a URL-encoded text that is decoded on its own. */
  private static final Pattern ENCODED =
      Pattern.compile("(?s)%[0-7]\\p{XDigit}|(?:%[89A-Fa-f]\\p{XDigit})++|.");

  private record Replacement(Span span, String code) {}

  private record Declaration(String type, String name, String code) {}

  private final List<Exchange> exchanges;
  private final Ids ids;
  private final Map<String, String> namesByStandIn = new HashMap<>();
  private int standIns;
  private final Map<String, String> hostsByOrigin = new LinkedHashMap<>();
  private final Set<String> passwordInputs = new HashSet<>();
  private final Set<String> names =
      new HashSet<>(Set.of("it", "user", "http", "users", "drone", "target", "response", "call"));
  private final Map<Integer, String> responses = new HashMap<>();
  private final Map<Integer, List<Declaration>> declarations = new HashMap<>();
  private final List<Field> passwords;
  private final Map<Integer, Set<String>> doubts = new HashMap<>();
  private final Set<String> guesses = new HashSet<>();
  private final Map<String, String> localsByCode = new HashMap<>();
  private final Map<String, String> localsByValue = new HashMap<>();
  private final Map<String, String> secretsByValue = new LinkedHashMap<>();
  private final Map<String, String> row = new LinkedHashMap<>();

  Variables(List<Exchange> exchanges) {
    this.exchanges = exchanges;
    exchanges.forEach(each -> passwordInputs.addAll(each.passwordInputs()));
    this.passwords = exchanges.stream().flatMap(this::passwords).toList();
    this.ids =
        new Ids(
            exchanges,
            exchanges.stream().filter(each -> passwords(each).findAny().isPresent()).toList());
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

  private Stream<Field> passwords(Exchange exchange) {
    return JsonTemplate.parse(exchange.body())
        .map(JsonTemplate::fields)
        .orElseGet(() -> Field.parse(exchange.sends("urlencoded") ? exchange.body() : ""))
        .stream()
        .filter(field -> isPassword(field.name()));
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
      return password(call, field);
    }
    Optional<String> encoded = encodedPassword(call, field);
    if (encoded.isPresent()) {
      return encoded.get();
    }
    if (isLogin && USER.matcher(name).matches() && row.getOrDefault(name, value).equals(value)) {
      row.put(name, value);
      return "it.row(users).text(%s)".formatted(quoted(name));
    }
    // A password like "admin" may also be a name or path.
    boolean isRepeated = secretsByValue.containsKey(value) && ValueFinder.isGenerated(value);
    return correlate(call, field)
        .orElseGet(
            () -> isRepeated || Secrets.isKey(field) ? secret(name, value) : embed(call, field));
  }

  /** Names the first password plainly, and others after their field or their call. */
  private String password(int call, Field field) {
    String route =
        exchanges
            .get(call)
            .uri()
            .getPath()
            .replaceAll("[^/]{16,}", "")
            .replaceFirst(".*/(?=.)", "");
    String name =
        Stream.of("password", field.name(), route + " password")
            .filter(each -> !names.contains(JavaText.name(each)))
            .findFirst()
            .orElse("password");
    return secret(name, field.value());
  }

  /** Returns the code for a value that is a password in Base64, or contains one. */
  private Optional<String> encodedPassword(int call, Field field) {
    if (!field.value().matches("[A-Za-z0-9+/]{6,}={0,2}")) {
      return Optional.empty();
    }
    String decoded;
    try {
      decoded = new String(Base64.getDecoder().decode(field.value()), UTF_8);
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
    return passwords.stream()
        .filter(
            each -> each.value().length() >= MIN_PASSWORD_LENGTH && decoded.contains(each.value()))
        .findFirst()
        .map(
            each ->
                decoded.equals(each.value())
                    ? "Base64.getEncoder().encodeToString(%s.reveal().getBytes(UTF_8))"
                        .formatted(password(call, each))
                    : secret(field.name(), field.value()));
  }

  /** Makes a {@code String} of what {@link #code} returns. */
  String asString(String code) {
    return secretsByValue.containsValue(code) ? code + ".reveal()" : code;
  }

  /** Returns the code for a text, with variables for the credentials, tokens and ids within it. */
  String embed(int call, String text) {
    return embed(call, new Field("", text));
  }

  private String embed(int call, Field field) {
    JavaText.Concatenation joined = new JavaText.Concatenation();
    int from = 0;
    for (Replacement each : replacements(call, field)) {
      joined.text(field.value().substring(from, each.span().from())).code(each.code());
      from = each.span().to();
    }
    return joined.text(field.value().substring(from)).toString();
  }

  /** Adds a URL-encoded value, in which the text around the variables stays as it is. */
  void embedEncoded(int call, String name, String raw, JavaText.Concatenation joined) {
    String value = Field.decode(raw);
    Matcher unit = ENCODED.matcher(raw);
    int at = 0;
    for (Replacement each : replacements(call, new Field(name, value))) {
      while (at < each.span().to() && unit.find()) {
        if (at < each.span().from()) {
          joined.text(unit.group());
        }
        at += (value.equals(raw) ? unit.group() : Field.decode(unit.group())).length();
      }
      boolean isNumber = each.span().field().value().matches("\\d+") && !each.code().endsWith(")");
      joined.code(isNumber ? each.code() : "URLEncoder.encode(%s, UTF_8)".formatted(each.code()));
    }
    while (unit.find()) {
      joined.text(unit.group());
    }
  }

  /** Returns the parts of a value that vary, in order. */
  private List<Replacement> replacements(int call, Field whole) {
    List<Replacement> all = new ArrayList<>();
    BitSet taken = new BitSet();
    List<Span> candidates = Secrets.candidates(whole.value());
    List<Span> spans = new ArrayList<>(candidates);
    spans.addAll(Tokens.of(whole));
    for (int i = 0; i < spans.size(); i++) {
      Span span = spans.get(i);
      if (taken.get(span.from(), span.to()).isEmpty()) {
        Optional<String> code =
            i < candidates.size() ? credential(call, span.field()) : token(call, span.field());
        if (code.isPresent()) {
          all.add(new Replacement(span, code.get()));
          taken.set(span.from(), span.to());
        }
      }
    }
    all.sort(Comparator.comparingInt(each -> each.span().from()));
    return all;
  }

  private Optional<String> credential(int call, Field field) {
    boolean isSecret =
        Secrets.isPassword(field.name())
            || Secrets.isKey(field)
            || secretsByValue.containsKey(field.value());
    return (isSecret ? Optional.of(asString(code(call, field, false))) : correlate(call, field))
        .filter(code -> !code.equals(quoted(field.value())));
  }

  /** Returns the variable for a word or number within a text, and notes a doubtful one. */
  Optional<String> token(int call, Field field) {
    Optional<String> code =
        ids.isIntroduced(call, field.value()) ? correlate(call, field) : id(call, field);
    if (code.isEmpty() && trace(call, field) == Ids.Fixed.AMBIGUOUS) {
      doubts(call).add(field.name().isEmpty() ? field.value() + " in" : field.name() + " of");
    }
    return code;
  }

  /** Returns the live set of what a call sends as recorded, although the visit may have made it. */
  Set<String> doubts(int call) {
    return doubts.computeIfAbsent(call, unknown -> new LinkedHashSet<>());
  }

  /** Tells whether the test takes an id to be the newest of a list. */
  boolean hasGuesses() {
    return !guesses.isEmpty();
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
    Optional<String> id =
        field.name().equalsIgnoreCase("If-Match") ? entityTag(call, value) : id(call, field);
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
    String kind = found.kind() + (Ids.isAmount(field.name()) ? "" : " id");
    String name = isNamed ? field.name().replaceFirst("s\\W*$", "") : kind;
    String local = declare(found.call(), "String", name, code);
    if (found.isGuess()) {
      guesses.add(local);
    }
    return Optional.of(local);
  }

  /** Returns the variable for the latest such ETag, preferably of the same path. */
  private Optional<String> entityTag(int call, String value) {
    String path = exchanges.get(call).uri().getPath();
    return IntStream.range(0, call)
        .boxed()
        .filter(i -> value.equals(exchanges.get(i).responseHeaders().get("ETag")))
        .max(
            Comparator.comparing((Integer i) -> exchanges.get(i).uri().getPath().equals(path))
                .thenComparing(i -> i))
        .map(i -> declare(i, "String", "etag", response(i) + ".header(\"ETag\").orElseThrow()"));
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

  /** Returns the variable for a function that adds headers, declared before the call if new. */
  String headers(int call, String code) {
    return declare(call - 1, "UnaryOperator<HttpCall>", "api", "call -> call" + code);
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
