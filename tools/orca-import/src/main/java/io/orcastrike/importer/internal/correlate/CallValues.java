package io.orcastrike.importer.internal.correlate;

import static io.orcastrike.importer.internal.code.Expression.text;

import io.orcastrike.api.internal.SecretNames;
import io.orcastrike.importer.internal.code.Expression;
import io.orcastrike.importer.internal.code.Expression.Concatenation;
import io.orcastrike.importer.internal.code.Expression.Local;
import io.orcastrike.importer.internal.code.Expression.Text;
import io.orcastrike.importer.internal.code.Symbol;
import io.orcastrike.importer.internal.code.TextBuilder;
import io.orcastrike.importer.internal.correlate.Provenance.Found;
import io.orcastrike.importer.internal.correlate.Provenance.NotFound;
import io.orcastrike.importer.internal.read.Exchange;
import io.orcastrike.importer.internal.read.Field;
import io.orcastrike.importer.internal.read.Uuids;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Decides how one call supplies each recorded value: as a secret, a column of the test data, a
 * variable from an earlier response, or a literal. A value that is sent as recorded is always a
 * {@link Text}.
 *
 * <p>Used by one thread.
 */
public final class CallValues {
  private static final Pattern USER =
      Pattern.compile("(?i)(.*[^a-z])?(user|login|log|e-?mail|account)(.?name|.?id)?]?");

  /** A header that identifies a request, if the client has made up a UUID for it. */
  private static final Pattern REQUEST_ID =
      Pattern.compile("(?i).*((request|correlation|trace)-?id|idempotency-?key|postman-token)");

  /** A byte sequence of a URL-encoded text that is decoded on its own. */
  private static final Pattern ENCODED_UNIT =
      Pattern.compile("(?s)%[0-7]\\p{XDigit}|(?:%[89A-Fa-f]\\p{XDigit})++|.");

  /** A token within a cookie, also in Base64. */
  private static final Pattern COOKIE_WORD = Pattern.compile("[\\w+/.~-]{16,}+=*");

  private static final int MAX_SHOWN_LENGTH = 60;

  static final Expression RANDOM_UUID = Symbol.UUID.invoke("randomUUID").invoke("toString");

  private record Replacement(Span span, Expression value) {}

  private final int call;
  private final Exchange exchange;
  private final Correlator correlator;
  private final Variables variables;
  private final Passwords passwords;
  private final QueryTimes times;
  private final Set<String> notFound = new LinkedHashSet<>();
  private final Set<String> ambiguous = new LinkedHashSet<>();
  private final Set<String> seen = new LinkedHashSet<>();
  private final Set<String> guessed = new LinkedHashSet<>();

  CallValues(
      int call,
      Exchange exchange,
      Correlator correlator,
      Variables variables,
      Passwords passwords,
      QueryTimes times) {
    this.call = call;
    this.exchange = exchange;
    this.correlator = correlator;
    this.variables = variables;
    this.passwords = passwords;
    this.times = times;
  }

  /**
   * Returns the values so far that look generated but are in no response. Each is worded to stand
   * before the request: "token of" or "7 in".
   */
  public List<String> notFound() {
    return List.copyOf(notFound);
  }

  /** Returns, worded likewise, the literals so far that the visit may have created. */
  public List<String> ambiguous() {
    return List.copyOf(ambiguous);
  }

  /** Returns, worded likewise, the other literals so far that an earlier response had. */
  public List<String> seen() {
    return List.copyOf(seen);
  }

  /** Returns, worded likewise, the ids of a link that may be the only entry of a list. */
  public List<String> guessed() {
    return List.copyOf(guessed);
  }

  /** Notes an id in a link that the test takes from a page. */
  void markGuessed(String id) {
    guessed.add(id + " in");
  }

  /** Tells whether a request was redirected to a page at which the visit logs in. */
  public boolean ledToLogin(Exchange request) {
    return passwords.ledToLogin(request);
  }

  /** Tells whether one of these fields is a password. */
  public boolean hasPassword(List<Field> fields) {
    return fields.stream().map(Field::name).anyMatch(passwords::isPassword);
  }

  /**
   * Returns the value of a field, as a {@code String} or a {@code Secret}.
   *
   * @param isLogin whether a password is sent beside it
   */
  public Expression value(Field field, boolean isLogin) {
    Expression value = choose(field, isLogin);
    boolean isSeen = markSeen(field.name(), value, field.name(), "of");
    if (!isSeen && hasUuid(value)) {
      notFound.add(field.name() + " of");
    } else if (call > 0 && value instanceof Text && !isSeen) {
      if (Tokens.isGenerated(field.value())) {
        notFound.add(field.name() + " of");
      } else if (Tokens.hasDigit(field.value())) {
        markId(field, field.name() + " of");
      }
    }
    return value;
  }

  /** Returns a whole body or file, with variables as in {@link #embed}. */
  public Expression content(String text) {
    Expression content = embed(text);
    if (!markSeen("", content, "a value", "in") && hasUuid(content)) {
      notFound.add("a UUID in");
    }
    return content;
  }

  /** A browser may have made up a UUID, so it is doubtful even in the first call. */
  private static boolean hasUuid(Expression value) {
    return literals(value).anyMatch(text -> !Uuids.in(text).isEmpty());
  }

  private static Stream<String> literals(Expression value) {
    List<Expression> pieces = value instanceof Concatenation sum ? sum.operands() : List.of(value);
    return pieces.stream()
        .flatMap(each -> each instanceof Text(String text) ? Stream.of(text) : Stream.empty());
  }

  /** Returns the {@link #value} of a field as a {@code String}. */
  public Expression string(Field field, boolean isLogin) {
    return variables.asString(value(field, isLogin));
  }

  /** Returns the value of a header. A request gets a new id, unless a response supplied it. */
  public Expression header(Field header) {
    return REQUEST_ID.matcher(header.name()).matches()
            && Uuids.in(header.value()).contains(header.value())
        ? find(header).orElseGet(() -> correlator.fresh(call, header, RANDOM_UUID))
        : string(header, false);
  }

  private Expression choose(Field field, boolean isLogin) {
    String name = field.name();
    String value = field.value();
    if (value.matches("|true|false")) {
      return text(value);
    }
    if (passwords.isPassword(name) && !SecretNames.isKey(name)) {
      return passwords.secret(exchange, field);
    }
    boolean isUser =
        isLogin
            && !SecretNames.isCardNumber(value)
            && (USER.matcher(name).matches() || passwords.isUserInput(field));
    // A password like "admin" may also be a name or path.
    boolean isRepeatedSecret = variables.isSecret(value) && Tokens.isGenerated(value);
    return passwords
        .inBase64(exchange, field)
        .or(() -> isUser ? variables.column(field) : Optional.empty())
        .or(() -> isGuessedVersion(field) ? correlator.hiddenField(call, field) : Optional.empty())
        .or(() -> find(field))
        .or(() -> correlator.hiddenField(call, field))
        .or(() -> times.of(value).map(time -> moved(field, time)))
        .orElseGet(() -> isRepeatedSecret || Secrets.isKey(field) ? secret(field) : embed(field));
  }

  private Expression moved(Field field, Expression time) {
    variables.addTime(field.name());
    return correlator.fresh(call, field, time);
  }

  /** A single hidden id may be a list with one entry, but a version is that of the page. */
  private boolean isGuessedVersion(Field field) {
    return Names.isVersion(field.name()) && trace(field) instanceof Found found && found.isGuess();
  }

  /** Returns the value of a {@code Cookie} header. */
  public Expression cookies(String header) {
    TextBuilder cookies = new TextBuilder();
    for (String piece : header.splitWithDelimiters(";\\s*", -1)) {
      int at = piece.indexOf('=') + 1;
      Field cookie = new Field(piece.substring(0, Math.max(0, at - 1)), piece.substring(at));
      boolean isLogin = at > 0 && !cookie.value().isEmpty() && Secrets.isLoginCookie(cookie);
      Expression value = isLogin ? variables.asString(secret(cookie)) : string(cookie, false);
      if (value instanceof Text) {
        cookies.append(piece);
      } else {
        cookies.append(piece.substring(0, at)).append(value);
      }
    }
    return cookies.build();
  }

  /** Returns a {@code Cookie} header with the cookies in which a script has put a traced value. */
  public Optional<Expression> scriptCookies() {
    TextBuilder header = new TextBuilder();
    String separator = "";
    for (Field cookie : exchange.scriptCookies()) {
      Optional<Expression> value = traced(cookie);
      if (value.isPresent()) {
        header.append(separator + cookie.name() + "=").append(value.get());
        variables.addCookie(cookie);
        separator = "; ";
      }
    }
    return separator.isEmpty() ? Optional.empty() : Optional.of(header.build());
  }

  /**
   * A script may encode the value, or put it into a longer text. Such a text is left out if it has
   * another token too, which may be a secret.
   */
  private Optional<Expression> traced(Field cookie) {
    Field decoded = new Field(cookie.name(), Field.decode(cookie.value()));
    Optional<Expression> whole =
        correlator
            .variable(call, cookie)
            .or(() -> correlator.variable(call, decoded).map(CallValues::urlEncoded));
    if (whole.isPresent()) {
      return whole;
    }
    List<Span> tokens =
        Stream.concat(
                COOKIE_WORD
                    .matcher(decoded.value())
                    .results()
                    .filter(word -> Tokens.isGenerated(word.group()))
                    .map(
                        word ->
                            new Span(new Field("token", word.group()), word.start(), word.end())),
                Secrets.candidates(decoded.value()).stream())
            .toList();
    List<Replacement> parts = new ArrayList<>();
    BitSet taken = new BitSet();
    replace(tokens, token -> correlator.variable(call, token), taken, parts);
    if (parts.isEmpty()
        || tokens.stream().anyMatch(each -> taken.get(each.from(), each.to()).isEmpty())) {
      return Optional.empty();
    }
    parts.sort(Comparator.comparingInt(each -> each.span().from()));
    TextBuilder text = new TextBuilder();
    embedEncoded(cookie.value(), parts, text);
    return Optional.of(text.build());
  }

  /** Returns a query or form as it was encoded, in which only the values that vary are new. */
  public Expression encodedFields(String encoded) {
    boolean isLogin = hasPassword(Field.parse(encoded));
    TextBuilder fields = new TextBuilder();
    for (String piece : encoded.splitWithDelimiters("&", -1)) {
      int at = piece.indexOf('=') + 1;
      String name = at == 0 ? "value" : Field.decode(piece.substring(0, at - 1));
      String recorded = piece.substring(at);
      Expression value = string(new Field(name, Field.decode(recorded)), isLogin);
      embedEncoded("", piece.substring(0, at), fields);
      switch (value) {
        case Text _ -> fields.append(recorded);
        case Concatenation _ -> embedEncoded(name, recorded, fields);
        default -> fields.append(urlEncoded(value));
      }
    }
    return fields.build();
  }

  /** Returns a text with variables for the credentials, tokens and ids within it. */
  public Expression embed(String text) {
    return embed(new Field("", text));
  }

  private Expression embed(Field field) {
    TextBuilder text = new TextBuilder();
    int from = 0;
    for (Replacement each : replacements(field)) {
      text.append(field.value().substring(from, each.span().from())).append(each.value());
      from = each.span().to();
    }
    return text.append(field.value().substring(from)).build();
  }

  /** Appends a URL-encoded value, in which the text around the variables stays as it is. */
  private void embedEncoded(String name, String encoded, TextBuilder text) {
    embedEncoded(encoded, replacements(new Field(name, Field.decode(encoded))), text);
  }

  private static void embedEncoded(
      String encoded, List<Replacement> replacements, TextBuilder text) {
    String decoded = Field.decode(encoded);
    Matcher unit = ENCODED_UNIT.matcher(encoded);
    int at = 0; // in the decoded value
    for (Replacement each : replacements) {
      while (at < each.span().to() && unit.find()) {
        if (at < each.span().from()) {
          text.append(unit.group());
        }
        at += (decoded.equals(encoded) ? unit.group() : Field.decode(unit.group())).length();
      }
      boolean isNumericId =
          each.value() instanceof Local && each.span().field().value().matches("\\d+");
      text.append(isNumericId ? each.value() : urlEncoded(each.value()));
    }
    while (unit.find()) {
      text.append(unit.group());
    }
  }

  private static Expression urlEncoded(Expression value) {
    return Symbol.URL_ENCODER.invoke("encode", value, Symbol.UTF_8);
  }

  /** Returns the parts of a value that vary, in order. A credential wins over a token within it. */
  private List<Replacement> replacements(Field whole) {
    List<Replacement> all = new ArrayList<>();
    BitSet taken = new BitSet();
    replace(Secrets.candidates(whole.value()), this::credential, taken, all);
    replace(Tokens.of(whole), this::token, taken, all);
    all.sort(Comparator.comparingInt(each -> each.span().from()));
    return all;
  }

  private static void replace(
      List<Span> spans,
      Function<Field, Optional<Expression>> valueOf,
      BitSet taken,
      List<Replacement> replacements) {
    for (Span span : spans) {
      if (taken.get(span.from(), span.to()).isEmpty()) {
        Optional<Expression> value = valueOf.apply(span.field());
        if (value.isPresent()) {
          replacements.add(new Replacement(span, value.get()));
          taken.set(span.from(), span.to());
        }
      }
    }
  }

  /** {@link #choose} does not search a credential for further ones, so this recurses only once. */
  private Optional<Expression> credential(Field field) {
    boolean isCredential =
        SecretNames.isPassword(field.name())
            || Secrets.isKey(field)
            || variables.isSecret(field.value());
    return isCredential
        ? Optional.of(variables.asString(choose(field, false))).filter(v -> !(v instanceof Text))
        : find(field);
  }

  /** Returns the variable for a word or number within a text, and notes a doubtful one. */
  Optional<Expression> token(Field field) {
    Optional<Expression> value = correlator.token(call, field);
    if (value.isEmpty() && trace(field) == NotFound.AMBIGUOUS) {
      ambiguous.add(field.name().isEmpty() ? field.value() + " in" : field.name() + " of");
    }
    return value;
  }

  /** Notes an id in a URL that the test sends as recorded. */
  void markRecorded(Field id) {
    if (!markSeen(id)) {
      markId(id, id.value() + " in");
    }
  }

  /** Notes a segment of the path if an earlier response had it, and tells whether it did so. */
  boolean markSeen(Field segment) {
    return markSeen(segment.name(), text(segment.value()), segment.value(), "in");
  }

  /**
   * Notes a value if an earlier response had one of its literals, and tells whether it did so. An
   * id that the visit may have created is left to {@link #markId}, which says more about it.
   */
  private boolean markSeen(String name, Expression value, String label, String preposition) {
    Optional<Exchange> source =
        literals(value)
            .map(text -> new Field(name, text))
            .filter(field -> !Tokens.hasDigit(field.value()) || trace(field) != NotFound.AMBIGUOUS)
            .flatMap(field -> correlator.source(call, field).stream())
            .findFirst();
    if (source.isPresent()) {
      String shown = Secrets.isKey(new Field("", label)) ? "a value" : clipped(label);
      String from = clipped(Names.response(source.get()));
      seen.add("%s (from the %s) %s".formatted(shown, from, preposition));
    }
    return source.isPresent();
  }

  private static String clipped(String text) {
    return text.length() > MAX_SHOWN_LENGTH ? text.substring(0, MAX_SHOWN_LENGTH) + "…" : text;
  }

  /** Notes an id that the visit may have created, or that no response has. */
  private void markId(Field id, String description) {
    Provenance provenance = trace(id);
    if (provenance == NotFound.AMBIGUOUS) {
      ambiguous.add(description);
    } else if (provenance == NotFound.UNKNOWN && Names.isId(id.name())) {
      notFound.add(description);
    }
  }

  Optional<Expression> find(Field field) {
    return correlator.find(call, field);
  }

  Optional<Expression> id(Field field) {
    return correlator.id(call, field);
  }

  Provenance trace(Field field) {
    return correlator.trace(call, field);
  }

  Expression secret(Field field) {
    return variables.secret(field.name(), field.value());
  }
}
