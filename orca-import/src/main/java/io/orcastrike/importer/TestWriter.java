package io.orcastrike.importer;

import static java.util.stream.Collectors.joining;

import io.orcastrike.importer.CallWriter.Call;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Writes the source of a test that repeats a visit.
 *
 * <p>Used by one thread.
 */
final class TestWriter {
  private static final long MIN_PAUSE_MILLIS = 500;

  private final Visit visit;
  private final String type;
  private final Variables variables;
  private final List<Call> calls = new ArrayList<>();

  TestWriter(Visit visit, String type, boolean withResources) {
    this.visit = visit;
    this.type = type;
    this.variables = new Variables(visit.exchanges());
    for (int i = 0; i < visit.exchanges().size(); i++) {
      calls.add(new CallWriter(visit, i, variables).write(withResources));
    }
  }

  /** Returns the names of the secrets that the test asks for. */
  List<String> secrets() {
    return List.copyOf(variables.secrets());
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
    return TEMPLATE
        .replace("$STATIC", imports(body, "static java.nio.charset.StandardCharsets.UTF_8"))
        .replace(
            "$IMPORTS",
            imports(
                body, "java.net.URLDecoder", "java.nio.file.Path", "java.util.function.Supplier"))
        .replace("$TYPE", type)
        .replace("$PLAN", JavaText.quoted(type.replaceFirst("(?<=.)Test$", "")))
        .replace("$TARGET", visit.target())
        .replace("$ORIGIN", visit.sendsOrigin() ? ".header(\"Origin\", target)" : "")
        .replace("$FIELDS", fields(body))
        .replace("$FEED", users().isEmpty() ? "" : "\n        .feed(users)")
        .replace("$SECRETS", forSecrets("\n    %1$s = drone.parameters().secret(\"%1$s\");"))
        .replace("$BODY", body.indent(4));
  }

  private String body() {
    StringBuilder body = new StringBuilder();
    long ended = visit.exchanges().getFirst().startedAt();
    for (int i = 0; i < calls.size(); i++) {
      body.append(variables.declarations(i - 1));
      Exchange exchange = visit.exchanges().get(i);
      long pause = exchange.startedAt() - ended;
      ended = exchange.endedAt();
      if (pause >= MIN_PAUSE_MILLIS) {
        body.append("it.pause(ofSeconds(%s));\n".formatted(Math.round(pause / 1e3)));
      }
      for (String constant : calls.get(i).constants()) {
        body.append(RecordedValues.COMMENT).append(JavaText.escaped(constant)).append('\n');
      }
      if (variables.isUsed(i)) {
        body.append("Response %s = ".formatted(variables.response(i)));
      }
      body.append(calls.get(i).code()).append(";\n");
    }
    return body.toString();
  }

  /** Imports those of the names that the body uses. */
  private static String imports(String body, String... names) {
    return Stream.of(names)
        .filter(name -> body.matches("(?s).*\\b" + name.replaceFirst(".*\\.", "") + "[.)<].*"))
        .map("import %s;\n"::formatted)
        .collect(joining());
  }

  private String fields(String body) {
    String users = "  private final Feeder<Row> users = Feeder.csv(\"%s.csv\");\n".formatted(type);
    return (body.contains("(LOGGED_IN)") ? CHECK : "")
        + (users().isEmpty() ? "" : users)
        + forSecrets("  private Secret %s;\n");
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

  private static final String TEMPLATE =
      """
      import static io.orcastrike.api.LoadProfile.arrivalRate;
      import static io.orcastrike.api.Rate.perSecond;
      $STATICimport static java.time.Duration.ofSeconds;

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
              .load("visitors", arrivalRate(perSecond(rate)).hold(parameters.duration("duration", ofSeconds(30))))
              .scenario("visit", this::visit)$FEED
              .build();
        }

        @Override
        public void prepare(DroneContext drone) {
          String target = drone.parameters().text("target", "$TARGET");
          http = Http.to(target)$ORIGIN.connectionsPerUser(6).open(drone);$SECRETS
        }

        void visit(Iteration it) throws Exception {
          HttpUser user = http.user(it);
      $BODY  }

        @Override
        public void cleanup() {
          http.close();
        }
      }
      """;
}
