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

/**
 * Decides how a test supplies each recorded value: as a secret, a test data column, a variable from
 * an earlier response (correlation), or a literal.
 *
 * <p>Calls are numbered by their place in the visit. Used by one thread.
 */
final class Variables {
  private static final String PASSWORD_WORDS = "passw(?:or)?[dt]|passphrase|passcode|pwd";
  private static final String KEY_WORDS = "secret|api.?key|access.?key|token";
  private static final Pattern PASSWORD =
      Pattern.compile("(?i).*(%s|(?<![a-z])(pass|pw|pin)(?![a-z])).*".formatted(PASSWORD_WORDS));
  private static final Pattern KEY =
      Pattern.compile(
          "(?i).*(%s|credential|(?<!idempotency)-key|-auth|authorization|^cookie$)(?!.?type).*"
              .formatted(KEY_WORDS));
  private static final Pattern USER =
      Pattern.compile("(?i)(.*[^a-z])?(user|login|log|e-?mail|account)(.?name|.?id)?]?");

  /** Within XML, GraphQL or other text: a named credential, or a word as long as a token. */
  private static final Pattern EMBEDDED =
      Pattern.compile(
          ("(?i)(?<name>%s|%s)(?:(?:\\s[^<>]*)?>(?<xml>[^<\\s][^<]*)(?=<)"
                  + "|\"?\\s*[:=]\\s*\"(?<quoted>(?:[^\"\\\\]|\\\\.)++)|=(?<plain>[^&\\s\"]+))"
                  + "|(?=[\\w-]*\\d)[\\w-]{16,}")
              .formatted(PASSWORD_WORDS, KEY_WORDS));

  private final List<Exchange> exchanges;
  private final Set<String> passwordInputs = new HashSet<>();
  private final Set<String> names =
      new HashSet<>(Set.of("it", "user", "http", "users", "drone", "target"));
  private final Map<Integer, String> responses = new HashMap<>();
  private final Map<Integer, String> declarations = new HashMap<>();
  private final Map<String, String> localsByCode = new HashMap<>();
  private final Map<String, String> localsByValue = new HashMap<>();
  private final Map<String, String> secretsByValue = new LinkedHashMap<>();
  private final Map<String, String> row = new LinkedHashMap<>();

  Variables(List<Exchange> exchanges) {
    this.exchanges = exchanges;
    exchanges.forEach(each -> passwordInputs.addAll(each.passwordInputs()));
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
    return passwordInputs.contains(name) || PASSWORD.matcher(name).matches();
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
    if (isPassword(name) && !KEY.matcher(name).matches()) {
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
            () ->
                isRepeated || KEY.matcher(name).matches()
                    ? secret(name, value)
                    : embed(call, value));
  }

  /** Makes a {@code String} of what {@link #code} returns. */
  String asString(String code) {
    return secretsByValue.containsValue(code) ? code + ".reveal()" : code;
  }

  /** Returns the code for a text, with variables for the credentials and tokens within it. */
  String embed(int call, String text) {
    List<String> pieces = new ArrayList<>();
    int from = 0;
    for (Matcher found = EMBEDDED.matcher(text); found.find(); ) {
      int group = found.groupCount();
      while (found.group(group) == null) {
        group--;
      }
      String value = found.group(group);
      Optional<String> code =
          group == 0
              ? correlate(call, new Field("id", value))
              : Optional.of(asString(code(call, new Field(found.group("name"), value), false)));
      if (code.isPresent()) {
        pieces.add(quoted(text.substring(from, found.start(group))));
        pieces.add(code.get());
        from = found.end(group);
      }
    }
    pieces.add(quoted(text.substring(from)));
    pieces.removeIf(quoted("")::equals);
    return String.join(" + ", pieces);
  }

  private String secret(String name, String value) {
    return secretsByValue.computeIfAbsent(value, unknown -> unique(name));
  }

  /** Returns the code for a value that an earlier response had, or that a cookie has. */
  Optional<String> correlate(int call, Field field) {
    String value = field.value();
    if (localsByValue.containsKey(value)) {
      return Optional.of(localsByValue.get(value));
    }
    boolean isGenerated = ValueFinder.isGenerated(value);
    for (int i = call - 1; i >= 0; i--) {
      Optional<Extractor> found = ValueFinder.find(exchanges.get(i), field.name(), value);
      if (found.isPresent()) {
        String name = found.get().name().isEmpty() ? field.name() : found.get().name();
        String local = declare(i, "String", name, found.get().code().apply(response(i)));
        if (isGenerated) {
          localsByValue.put(value, local);
        }
        return Optional.of(local);
      }
    }
    return isGenerated && call > 0
        ? ValueFinder.inCookies(exchanges.get(call), value)
        : Optional.empty();
  }

  /** Returns the variable for a call's response, creating it if needed. */
  String response(int call) {
    Exchange exchange = exchanges.get(call);
    String name = "home";
    for (String segment : exchange.answered().getPath().split("/", -1)) {
      String word = segment.replaceFirst("[.;].*", "");
      name = word.matches("[A-Za-z][A-Za-z_-]*") && !ValueFinder.isGenerated(word) ? word : name;
    }
    String wanted = name + (exchange.isPage() ? " page" : " response");
    return responses.computeIfAbsent(call, unknown -> unique(wanted));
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
      name = unique(wanted);
      localsByCode.put(code, name);
      declarations.merge(after, "%s %s = %s;\n".formatted(type, name, code), String::concat);
    }
    return name;
  }

  /** Returns the lines that declare variables after a call; -1: before the first. */
  String declarations(int after) {
    return declarations.getOrDefault(after, "");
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
