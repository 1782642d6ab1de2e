package io.orcastrike.importer;

import static java.util.stream.Collectors.joining;

import io.orcastrike.importer.CallWriter.Call;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Writes the source of a test that repeats a visit.
 *
 * <p>Used by one thread.
 */
final class TestWriter {
  private static final long MIN_PAUSE_MILLIS = 500;
  private static final long MIN_SECONDS = 30;
  private static final long SHORT_VISIT_SECONDS = 5;
  private static final Pattern LONG_ACCEPT = Pattern.compile("\\(\"Accept\", (\"[^\"\\\\]{50,}\")");

  private final Visit visit;
  private final String type;
  private final Variables variables;
  private final List<Call> calls = new ArrayList<>();

  TestWriter(Visit visit, String type, boolean withResources) {
    this.visit = visit;
    this.type = type;
    this.variables = new Variables(visit.exchanges());
    hosts(); // reserves their names
    for (int i = 0; i < visit.exchanges().size(); i++) {
      calls.add(new CallWriter(visit, i, variables).write(withResources));
    }
  }

  /** Returns the names of the secrets that the test asks for. */
  List<String> secrets() {
    return List.copyOf(variables.secrets());
  }

  /** Returns the origins besides the target, by the names of their parameters. */
  Map<String, String> hosts() {
    Map<String, String> hosts = new LinkedHashMap<>();
    visit.origins().stream().skip(1).forEach(origin -> hosts.put(variables.host(origin), origin));
    return hosts;
  }

  /** Returns the file of the users, in CSV; empty: the test needs none. */
  String users() {
    Map<String, String> row = variables.row();
    return row.isEmpty() ? "" : csv(row.keySet()) + csv(row.values());
  }

  private static String csv(Collection<String> values) {
    return values.stream()
        .map(each -> each.matches("[^\",\\s]*") ? each : '"' + each.replace("\"", "\"\"") + '"')
        .collect(joining(",", "", "\n"));
  }

  String source() {
    String body = body();
    String accept = repeatedAccept(body);
    if (!accept.isEmpty()) {
      body = body.replace("(\"Accept\", " + accept, "(\"Accept\", ACCEPT");
    }
    String methods = methods(body);
    String code = fields(body) + body + methods;
    boolean isAlone = variables.hasGuesses();
    return new Template()
        .with("$PROFILE", isAlone ? ONE_USER_IMPORT : ARRIVALS_IMPORTS)
        .with("$RATE", isAlone ? ONE_USER : "double rate = parameters.number(\"rate\", 1);")
        .with("$LOAD", isAlone ? "users(1)" : "arrivalRate(perSecond(rate))")
        .with("$CHECKS", checkImports(code))
        .with(
            "$STATIC",
            imports(
                body,
                "static java.nio.charset.StandardCharsets.ISO_8859_1",
                "static java.nio.charset.StandardCharsets.UTF_8",
                "static java.time.Duration.ofMillis"))
        .with(
            "$IMPORTS",
            imports(
                code,
                "java.net.URLDecoder",
                "java.net.URLEncoder",
                "java.nio.file.Files",
                "java.nio.file.Path",
                "java.util.Base64",
                "java.util.Comparator",
                "java.util.NoSuchElementException",
                "java.util.function.UnaryOperator",
                "java.util.regex.Pattern"))
        .with("$SECONDS", String.valueOf(Math.max(MIN_SECONDS, twoVisits())))
        .with("$GRACE", grace())
        .with("$HOSTS", forHosts("\n    %1$s = drone.parameters().text(\"%1$s\", %2$s);"))
        .with("$ALLOWED", forHosts(", %s"))
        .with("$METHODS", methods)
        .with("$TYPE", type)
        .with("$PLAN", JavaText.quoted(type.replaceFirst("(?<=.)Test$", "")))
        .with("$TARGET", JavaText.escaped(visit.target()))
        .with("$ORIGIN", visit.sendsOrigin() ? ".header(\"Origin\", target)" : "")
        .with("$FIELDS", (accept.isEmpty() ? "" : ACCEPT.replace("$VALUE", accept)) + fields(body))
        .with("$FEED", users().isEmpty() ? "" : "\n        .feed(users)")
        .with("$SECRETS", forSecrets("\n    %1$s = drone.parameters().secret(\"%1$s\");"))
        .with("$CLIENT", RequestWriter.clientSettings(visit))
        .with("$BODY", body.indent(4))
        .fill(TEMPLATE);
  }

  /** Fills all placeholders in one pass, so that none is looked for in recorded text. */
  private static final class Template {
    private final Map<String, String> values = new LinkedHashMap<>();

    Template with(String placeholder, String value) {
      values.put(placeholder, value);
      return this;
    }

    String fill(String template) {
      return Pattern.compile("\\$[A-Z]+")
          .matcher(template)
          .replaceAll(found -> Matcher.quoteReplacement(values.get(found.group())));
    }
  }

  /** Returns the literal of a long Accept header that several calls set; empty if there is none. */
  private static String repeatedAccept(String body) {
    return LONG_ACCEPT
        .matcher(body)
        .results()
        .map(found -> found.group(1))
        .filter(literal -> body.indexOf(literal) < body.lastIndexOf(literal))
        .findFirst()
        .orElse("");
  }

  /** Returns twice the visit's length in seconds, rounded up to tens. */
  private long twoVisits() {
    return Math.ceilDiv(2 * visit.seconds(), 10) * 10;
  }

  /** Lets the last visits finish, even if load slows them down; the default suits short ones. */
  private String grace() {
    return visit.seconds() < SHORT_VISIT_SECONDS
        ? ""
        : "\n            .grace(ofSeconds(%s))".formatted(twoVisits() + 2 * MIN_SECONDS);
  }

  private String body() {
    StringBuilder body = new StringBuilder();
    if (variables.hasGuesses()) {
      body.append("user.forgetCookies(); // each visit starts as the recorded one did\n");
    }
    RequestWriter.differences(visit).forEach(each -> body.append(JavaText.comment(each)));
    long ended = visit.exchanges().getFirst().startedAt();
    for (int i = 0; i < calls.size(); i++) {
      body.append(variables.declarations(i - 1));
      Exchange exchange = visit.exchanges().get(i);
      long pause = exchange.startedAt() - ended;
      ended = Math.max(ended, exchange.endedAt());
      if (pause >= MIN_PAUSE_MILLIS) {
        body.append("it.pause(ofSeconds(%s));\n".formatted(Math.round(pause / 1e3)));
      }
      body.append(calls.get(i).comments());
      if (variables.isUsed(i)) {
        body.append("Response %s = ".formatted(variables.response(i)));
      }
      body.append(calls.get(i).code()).append(";\n");
    }
    return variables.named(body.toString());
  }

  /** Imports those of the names that the body uses. */
  private static String imports(String body, String... names) {
    return Stream.of(names)
        .filter(name -> body.matches("(?s).*\\b" + name.replaceFirst(".*\\.", "") + "[.()<].*"))
        .map("import %s;\n"::formatted)
        .collect(joining());
  }

  private static String checkImports(String code) {
    return Stream.of("json", "notRedirected", "pageLacks", "redirectedTo", "status")
        .filter(name -> Pattern.compile("[( ]" + name + "\\(").matcher(code).find())
        .map("import static io.orcastrike.http.HttpCheck.%s;\n"::formatted)
        .collect(joining());
  }

  /** Returns those of the methods for finding an id that the body uses. */
  private static String methods(String body) {
    return ID_METHODS.stream()
        .filter(method -> body.contains(" " + method.getFirst() + "Id("))
        .map(method -> ID_METHOD.replace("$NAME", method.get(0)).replace("$PICK", method.get(1)))
        .collect(joining());
  }

  private String fields(String body) {
    String users = "  private final Feeder<Row> users = Feeder.csv(\"%s.csv\");\n".formatted(type);
    return (body.contains("(LOGGED_IN") ? CHECK : "")
        + (body.contains("NO_FORM_ERRORS") ? FORM_CHECK.replace("$ERRORS", Outcome.ERRORS) : "")
        + (body.contains("NO_JSON_ERRORS") ? JSON_CHECK : "")
        + (users().isEmpty() ? "" : users)
        + forSecrets("  private Secret %s;\n")
        + forHosts("  private String %s;\n");
  }

  private String forHosts(String format) {
    return hosts().entrySet().stream()
        .map(host -> format.formatted(host.getKey(), JavaText.quoted(host.getValue())))
        .collect(joining());
  }

  private String forSecrets(String format) {
    return secrets().stream().map(format::formatted).collect(joining());
  }

  private static final String ARRIVALS_IMPORTS =
      """
      import static io.orcastrike.api.LoadProfile.arrivalRate;
      import static io.orcastrike.api.Rate.perSecond;
      """;

  private static final String ONE_USER_IMPORT =
      "import static io.orcastrike.api.LoadProfile.users;\n";

  private static final String ONE_USER =
      """
      // One user, because the visit takes ids from a list: concurrent visits would take each other's.
          // To add load, give each user an account with its own list, or send a unique text and find
          // the id next to it. Then raise users(1), or use arrivalRate(…).\
      """;

  private static final String ACCEPT = "  private static final String ACCEPT =\n      $VALUE;\n\n";

  private static final String CHECK =
      """
        /** A failed login often returns status 200 and asks for the password again. */
        private static final HttpCheck LOGGED_IN =
            HttpCheck.that(
                "logged in",
                response -> response.page().attributes("input[type=password]", "type").isEmpty());

      """;

  private static final String FORM_CHECK =
      """
        /** A rejected form often returns status 200 and shows what is wrong. */
        private static final HttpCheck NO_FORM_ERRORS =
            HttpCheck.that("no form errors", response -> response.page().attributes(
                "$ERRORS",
                "class").isEmpty());

      """;

  private static final String JSON_CHECK =
      """
        private static final HttpCheck NO_JSON_ERRORS =
            HttpCheck.that("no errors", response -> response.json("/errors").isEmpty());

      """;

  private static final List<List<String>> ID_METHODS =
      List.of(
          List.of("first", "findFirst()"),
          List.of(
              "only",
              "distinct()\n"
                  + "        .reduce((one, other) -> {\n"
                  + "          throw new IllegalStateException(\"several ids match \" +"
                  + " expression);\n"
                  + "        })"),
          List.of("last", "reduce((earlier, later) -> later)"),
          List.of("highest", "max(Comparator.comparingLong(Long::parseLong))"));

  private static final String ID_METHOD =
      """

        private static String $NAMEId(String text, String expression) {
          return Pattern.compile(expression).matcher(text).results()
              .map(match -> match.group(1))
              .$PICK
              .orElseThrow(() -> new NoSuchElementException("no id matches " + expression));
        }
      """;

  private static final String TEMPLATE =
      """
      $PROFILE$CHECKS$STATICimport static java.time.Duration.ofSeconds;

      import io.orcastrike.api.*;
      import io.orcastrike.http.*;
      $IMPORTS
      /** A visit to $TARGET, generated from a recording. */
      public final class $TYPE implements LoadTest {
      $FIELDS  private Http http;

        @Override
        public Plan plan(Parameters parameters) {
          $RATE
          return Plan.named($PLAN)
              .load("visitors", $LOAD
                  .hold(parameters.duration("duration", ofSeconds($SECONDS)))$GRACE)
              .scenario("visit", this::visit)$FEED
              .build();
        }

        @Override
        public void prepare(DroneContext drone) {
          String target = drone.parameters().text("target", "$TARGET");$HOSTS
          http = Http.to(target).restrictTo(target$ALLOWED)$ORIGIN.connectionsPerUser(6)$CLIENT.open(drone);$SECRETS
        }

        void visit(Iteration it) throws Exception {
          HttpUser user = http.user(it);
      $BODY  }

        @Override
        public void cleanup() {
          http.close();
        }
      $METHODS}
      """;
}
