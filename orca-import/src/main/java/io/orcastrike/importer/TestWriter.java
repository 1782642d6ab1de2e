package io.orcastrike.importer;

import static java.util.stream.Collectors.joining;

import io.orcastrike.importer.CallWriter.Call;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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
    String methods = methods(body);
    String code = fields(body) + body + methods;
    return TEMPLATE
        .replace("$CHECKS", checkImports(code))
        .replace(
            "$STATIC",
            imports(
                body,
                "static java.nio.charset.StandardCharsets.ISO_8859_1",
                "static java.nio.charset.StandardCharsets.UTF_8"))
        .replace(
            "$IMPORTS",
            imports(
                code,
                "java.net.URLDecoder",
                "java.net.URLEncoder",
                "java.nio.file.Files",
                "java.nio.file.Path",
                "java.util.Comparator",
                "java.util.NoSuchElementException",
                "java.util.function.Supplier",
                "java.util.regex.Pattern"))
        .replace("$SECONDS", String.valueOf(Math.max(MIN_SECONDS, twoVisits())))
        .replace("$GRACE", grace())
        .replace("$HOSTS", forHosts("\n    %1$s = drone.parameters().text(\"%1$s\", %2$s);"))
        .replace("$ALLOWED", forHosts(", %s"))
        .replace("$METHODS", methods)
        .replace("$TYPE", type)
        .replace("$PLAN", JavaText.quoted(type.replaceFirst("(?<=.)Test$", "")))
        .replace("$TARGET", visit.target())
        .replace("$ORIGIN", visit.sendsOrigin() ? ".header(\"Origin\", target)" : "")
        .replace("$FIELDS", fields(body))
        .replace("$FEED", users().isEmpty() ? "" : "\n        .feed(users)")
        .replace("$SECRETS", forSecrets("\n    %1$s = drone.parameters().secret(\"%1$s\");"))
        .replace("$CLIENT", RequestWriter.clientSettings(visit))
        .replace("$BODY", body.indent(4));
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
            pageLacks("$ERRORS");

      """;

  private static final String JSON_CHECK =
      """
        private static final HttpCheck NO_JSON_ERRORS =
            HttpCheck.that("no errors", response -> response.json("/errors").isEmpty());

      """;

  private static final List<List<String>> ID_METHODS =
      List.of(
          List.of("first", "findFirst()"),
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
      import static io.orcastrike.api.LoadProfile.arrivalRate;
      import static io.orcastrike.api.Rate.perSecond;
      $CHECKS$STATICimport static java.time.Duration.ofSeconds;

      import io.orcastrike.api.*;
      import io.orcastrike.http.*;
      $IMPORTS
      /** A visit to $TARGET, generated from a recording. */
      public final class $TYPE implements LoadTest {
      $FIELDS  private Http http;

        @Override
        public Plan plan(Parameters parameters) {
          double rate = parameters.number("rate", 1);
          return Plan.named($PLAN)
              .load("visitors", arrivalRate(perSecond(rate))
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
