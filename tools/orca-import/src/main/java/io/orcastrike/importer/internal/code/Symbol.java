package io.orcastrike.importer.internal.code;

import java.util.List;

/** The names that a generated test imports or declares, whatever was recorded. */
public enum Symbol implements Expression.Name {
  // Variables
  IT("it"),
  USER("user"),
  USERS("users"),
  HTTP("http"),
  DRONE("drone"),
  TARGET("target"),
  RESPONSE("response"),
  CALL("call"),

  // Literals
  TRUE("true"),

  // Types
  BASE64("Base64", "java.util.Base64"),
  BIG_DECIMAL("BigDecimal", "java.math.BigDecimal"),
  CALL_OPERATOR("UnaryOperator<HttpCall>", "java.util.function.UnaryOperator"),
  INSTANT("Instant", "java.time.Instant"),
  LIST("List", "java.util.List"),
  LONG("Long"),
  PART("Part"),
  PATH("Path", "java.nio.file.Path"),
  RESPONSE_LIST("List<Response>", "java.util.List"),
  RESPONSE_TYPE("Response"),
  STRING("String"),
  URL_DECODER("URLDecoder", "java.net.URLDecoder"),
  URL_ENCODER("URLEncoder", "java.net.URLEncoder"),
  UUID("UUID", "java.util.UUID"),

  // Static imports
  ARRIVAL_RATE("arrivalRate", "static io.orcastrike.api.LoadProfile.arrivalRate"),
  ERROR_RATE("errorRate", "static io.orcastrike.api.Metric.errorRate"),
  ISO_8859_1("ISO_8859_1", "static java.nio.charset.StandardCharsets.ISO_8859_1"),
  JSON("json", "static io.orcastrike.http.HttpCheck.json"),
  NOT_REDIRECTED("notRedirected", "static io.orcastrike.http.HttpCheck.notRedirected"),
  OF_MILLIS("ofMillis", "static java.time.Duration.ofMillis"),
  OF_SECONDS("ofSeconds", "static java.time.Duration.ofSeconds"),
  P95("p95", "static io.orcastrike.api.Metric.p95"),
  PAGE_LACKS("pageLacks", "static io.orcastrike.http.HttpCheck.pageLacks"),
  PER_SECOND("perSecond", "static io.orcastrike.api.Rate.perSecond"),
  REDIRECTED_TO("redirectedTo", "static io.orcastrike.http.HttpCheck.redirectedTo"),
  STATUS("status", "static io.orcastrike.http.HttpCheck.status"),
  USER_COUNT("users", "static io.orcastrike.api.LoadProfile.users"),
  UTF_8("UTF_8", "static java.nio.charset.StandardCharsets.UTF_8"),

  // Members that the test declares if it uses them
  ACCEPT("ACCEPT"),
  ISO_MILLIS(
      "ISO_MILLIS",
      "java.time.format.DateTimeFormatter",
      "java.time.format.DateTimeFormatterBuilder"),
  LOGGED_IN("LOGGED_IN"),
  NO_FORM_ERRORS("NO_FORM_ERRORS"),
  NO_JSON_ERRORS("NO_JSON_ERRORS"),
  FIRST_ID("firstId", "java.util.NoSuchElementException", "java.util.regex.Pattern"),
  ONLY_ID("onlyId", "java.util.NoSuchElementException", "java.util.regex.Pattern"),
  LAST_ID("lastId", "java.util.NoSuchElementException", "java.util.regex.Pattern"),
  HIGHEST_ID(
      "highestId",
      "java.util.Comparator",
      "java.util.NoSuchElementException",
      "java.util.regex.Pattern");

  private final String source;

  @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
  private final List<String> imports;

  Symbol(String source, String... imports) {
    this.source = source;
    this.imports = List.of(imports);
  }

  /** Returns a call of the method that this symbol names. */
  public Expression with(Expression... arguments) {
    return new Call(this, List.of(arguments));
  }

  String source() {
    return source;
  }

  /** Returns what a test that uses this symbol must import. */
  public List<String> imports() {
    return imports;
  }
}
