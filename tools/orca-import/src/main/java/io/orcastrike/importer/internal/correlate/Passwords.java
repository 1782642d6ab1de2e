package io.orcastrike.importer.internal.correlate;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.orcastrike.api.internal.SecretNames;
import io.orcastrike.importer.internal.code.Expression;
import io.orcastrike.importer.internal.code.Symbol;
import io.orcastrike.importer.internal.read.Exchange;
import io.orcastrike.importer.internal.read.Field;
import io.orcastrike.importer.internal.read.JsonScalars;
import java.net.URI;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The passwords that a visit sends, and the secrets that replace them. Used by one thread. */
final class Passwords {
  private static final int MIN_ENCODED_LENGTH = 4;

  private final Variables variables;
  private final Set<String> inputNames = new HashSet<>();
  private final Set<String> userInputNames = new HashSet<>();
  private final List<Field> sent = new ArrayList<>();
  private final List<Exchange> logins = new ArrayList<>();

  /** The paths to which a login went, or at which it began. */
  private final Set<String> loginPaths = new HashSet<>();

  Passwords(List<Exchange> exchanges, Variables variables) {
    this.variables = variables;
    exchanges.forEach(each -> inputNames.addAll(each.passwordInputs()));
    exchanges.forEach(each -> userInputNames.addAll(each.userInputs()));
    String before = "";
    for (Exchange each : exchanges) {
      if (sent.addAll(fields(each).stream().filter(field -> isPassword(field.name())).toList())) {
        logins.add(each);
        loginPaths.addAll(List.of(before, each.uri().getPath()));
      }
      before = each.location().orElse(each.finalUri()).getPath();
    }
  }

  private static List<Field> fields(Exchange request) {
    return JsonScalars.parse(request.body()).map(JsonScalars::fields).orElseGet(request::form);
  }

  /** Returns the requests that have a password in their body. */
  List<Exchange> logins() {
    return logins;
  }

  /** Tells whether a request was redirected to a page at which the visit logs in. */
  boolean ledToLogin(Exchange request) {
    URI end = request.location().orElse(request.finalUri());
    return !end.equals(request.uri()) && loginPaths.contains(end.getPath());
  }

  /** Tells whether a field is named like a password, or like a password input of any page. */
  boolean isPassword(String name) {
    return inputNames.contains(name) || SecretNames.isPassword(name);
  }

  /** Tells whether a field stands where a page asks for the user's name, and holds no key. */
  boolean isUserInput(Field field) {
    return userInputNames.contains(field.name()) && !Secrets.isKey(field);
  }

  /** Returns the secret for a password. The first is named plainly, others by field or path. */
  Expression secret(Exchange request, Field password) {
    String route = request.uri().getPath().replaceAll("[^/]{16,}", "").replaceFirst(".*/(?=.)", "");
    String name =
        Stream.of("password", password.name(), route + " password")
            .filter(variables::isFree)
            .findFirst()
            .orElse("password");
    return variables.secret(name, password.value());
  }

  /** Returns the expression for a value in Base64; empty unless it is or contains a password. */
  Optional<Expression> inBase64(Exchange request, Field field) {
    if (!field.value().matches("[A-Za-z0-9+/]{6,}={0,2}")) {
      return Optional.empty();
    }
    String decoded;
    try {
      decoded = new String(Base64.getDecoder().decode(field.value()), UTF_8);
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
    return sent.stream()
        .filter(
            each -> each.value().length() >= MIN_ENCODED_LENGTH && decoded.contains(each.value()))
        .findFirst()
        .map(
            password ->
                decoded.equals(password.value())
                    ? encode(secret(request, password))
                    : variables.secret(field.name(), field.value()));
  }

  private static Expression encode(Expression secret) {
    Expression bytes = secret.invoke("reveal").invoke("getBytes", Symbol.UTF_8);
    return Symbol.BASE64.invoke("getEncoder").invoke("encodeToString", bytes);
  }
}
