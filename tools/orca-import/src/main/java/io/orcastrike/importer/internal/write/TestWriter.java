package io.orcastrike.importer.internal.write;

import static io.orcastrike.importer.internal.code.Expression.call;
import static io.orcastrike.importer.internal.code.Expression.number;
import static io.orcastrike.importer.internal.code.Expression.text;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.partitioningBy;

import io.orcastrike.importer.internal.code.Escaping;
import io.orcastrike.importer.internal.code.Expression;
import io.orcastrike.importer.internal.code.Expression.Call;
import io.orcastrike.importer.internal.code.Expression.Chain;
import io.orcastrike.importer.internal.code.Expression.Identifier;
import io.orcastrike.importer.internal.code.Expression.Wrap;
import io.orcastrike.importer.internal.code.MethodSize;
import io.orcastrike.importer.internal.code.Printer;
import io.orcastrike.importer.internal.code.Scope;
import io.orcastrike.importer.internal.code.Symbol;
import io.orcastrike.importer.internal.correlate.Variables;
import io.orcastrike.importer.internal.read.CurlSettings;
import io.orcastrike.importer.internal.read.Exchange;
import io.orcastrike.importer.internal.read.Visit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Writes the source of a test that repeats a visit. Recorded text enters the source only through
 * the {@link Printer} and {@link Escaping}.
 *
 * <p>Used by one thread.
 */
public final class TestWriter {
  private static final long MIN_SECONDS = 30;
  private static final long SHORT_VISIT_SECONDS = 5;
  private static final long ARRIVALS_GRACE_SECONDS = 600;
  private static final int BROWSER_CONNECTIONS = 6;

  /** The rule of thumb for a page. One recorded call of each request is too little to go by. */
  private static final long TIME_LIMIT_SECONDS = 1;

  /** Each takes up to 30 of the 65,535 bytes that a method may have. */
  private static final int MAX_PARAMETERS = 1_000;

  private static final String ONE_USER =
      """
      // One user, because the visit takes ids from a list: concurrent visits would take each other's.
      // To add load, give each user an account with its own list, or send a unique text and find
      // the id next to it. Then raise users(1), or use arrivalRate(…).\
      """;

  private final Visit visit;
  private final Identifier type;
  private final RequestHeaders headers;
  private final Variables variables;
  private final VisitWriter statements;
  private final List<String> differences;
  private final Printer printer;

  /**
   * Works out the test for a visit.
   *
   * @param type the name of its class
   * @param withResources whether pages load their images, scripts and styles
   * @throws IllegalArgumentException if the name is invalid, or a request cannot be reproduced
   */
  public TestWriter(Visit visit, String type, boolean withResources) {
    if (!Identifier.isValid(type)) {
      throw new IllegalArgumentException("type must be a class name, was " + type);
    }
    Scope scope = new Scope();
    this.visit = visit;
    this.type = new Identifier(type);
    this.headers = new RequestHeaders(visit);
    this.variables = new Variables(visit, scope);
    this.statements = new VisitWriter(visit, headers, variables, withResources);
    if (variables.hosts().size() + variables.secrets().size() > MAX_PARAMETERS) {
      throw new IllegalArgumentException(
          "too many hosts and secrets for one Java method; record a shorter visit");
    }
    this.differences = Differences.of(visit, headers, variables, statements.differences());
    this.printer = new Printer(scope);
  }

  /** Returns the names of the secrets that the test asks for. */
  public List<String> secrets() {
    return variables.secrets().stream().map(Identifier::name).toList();
  }

  /** Returns the origins besides the target, by the names of their parameters. */
  public Map<String, String> hosts() {
    Map<String, String> hosts = new LinkedHashMap<>();
    variables.hosts().forEach((origin, field) -> hosts.put(field.name(), origin));
    return hosts;
  }

  /** Describes how the test's requests differ from the recorded ones. */
  public List<String> differences() {
    return differences;
  }

  /** Returns the file of the users, in CSV; empty: the test needs none. */
  public String users() {
    Map<String, String> row = variables.row();
    return row.isEmpty() ? "" : csv(row.keySet()) + csv(row.values());
  }

  /** Also quotes the other separators, which a feeder would detect in the header. */
  private static String csv(Collection<String> values) {
    return values.stream()
        .map(each -> each.replaceAll("\\p{Cs}", "\uFFFD")) // UTF-8 has no unpaired surrogates
        .map(each -> each.matches("[^\",;|\\s]*") ? each : '"' + each.replace("\"", "\"\"") + '"')
        .collect(joining(",", "", "\n"));
  }

  /** Returns the source file. */
  public String source() {
    // These come first, because what they print decides on the imports and members.
    String visitBody = statements.print(printer, differences).indent(4);
    String planBody = (readOrigins() + plan()).indent(4);
    String prepareBody = prepare().indent(4);
    return """
    %s
    %s
    public final class %s implements LoadTest {
    %s
      @Override
      public Plan plan(Parameters parameters) {
    %s  }

      @Override
      public void prepare(DroneContext drone) {
    %s  }

      void visit(Iteration it) throws Exception {
        HttpUser user = http.user(it);
    %s  }
    %s}
    """
        .formatted(
            imports(),
            Escaping.javadoc("A visit to " + visit.target() + ", generated from a recording."),
            printer.print(type),
            fields(),
            planBody,
            prepareBody,
            visitBody,
            Members.methods(printer.symbols()));
  }

  private String imports() {
    Set<String> all = new TreeSet<>(List.of("io.orcastrike.api.*", "io.orcastrike.http.*"));
    printer.symbols().forEach(each -> all.addAll(each.imports()));
    Map<Boolean, String> blocks =
        all.stream()
            .collect(
                partitioningBy(
                    name -> name.startsWith("static "),
                    mapping(name -> "import " + name + ";\n", joining())));
    return blocks.get(true) + "\n" + blocks.get(false);
  }

  private String fields() {
    StringBuilder fields = new StringBuilder();
    headers
        .repeatedAccept()
        .ifPresent(
            value ->
                fields.append(
                    "  private static final String ACCEPT =\n      %s;\n\n"
                        .formatted(literal(value))));
    fields.append(Members.constants(printer.symbols()));
    if (!variables.row().isEmpty()) {
      fields.append(
          "  private final Feeder<Row> users = Feeder.csv(%s);\n"
              .formatted(literal(type.name() + ".csv")));
    }
    secrets().forEach(name -> fields.append("  private Secret %s;\n".formatted(name)));
    origins().keySet().forEach(name -> fields.append("  private String %s;\n".formatted(name)));
    return fields.append("  private Http http;\n").toString();
  }

  private String plan() {
    boolean isAlone = !variables.guesses().isEmpty();
    Expression load =
        isAlone
            ? Symbol.USER_COUNT.with(number(1))
            : Symbol.ARRIVAL_RATE.with(Symbol.PER_SECOND.with(new Identifier("rate")));
    long twoVisits = Math.ceilDiv(2 * visit.seconds(), 10) * 10; // rounded up to tens
    // The last visits must finish even if load slows them down.
    long needed = twoVisits + 2 * MIN_SECONDS;
    boolean defaultFits =
        isAlone ? visit.seconds() < SHORT_VISIT_SECONDS : needed <= ARRIVALS_GRACE_SECONDS;
    String grace = defaultFits ? "" : "\n        .grace(%s)".formatted(seconds(needed));
    return """
    %s
    return Plan.named(%s)
        .load("visitors", %s
            .hold(parameters.duration("duration", %s))%s)
        .scenario("visit", this::visit)%s
        .threshold(%s.eachRequest().below(%s))
        .threshold(%s.below(0.01))
        .build();
    """
        .formatted(
            isAlone ? ONE_USER : "double rate = parameters.number(\"rate\", 1);",
            literal(type.name().replaceFirst("(?<=.)Test$", "")),
            printer.print(load),
            seconds(Math.max(MIN_SECONDS, twoVisits)),
            grace,
            variables.row().isEmpty() ? "" : "\n    .feed(users)",
            printer.print(Symbol.P95.with()),
            seconds(TIME_LIMIT_SECONDS),
            printer.print(Symbol.ERROR_RATE.with()));
  }

  private String prepare() {
    Expression client = client();
    new MethodSize().add(client);
    StringBuilder lines = new StringBuilder();
    lines.append("http = %s.open(drone);\n".formatted(printer.print(client)));
    for (String name : secrets()) {
      lines.append("%s = drone.parameters().secret(%s);\n".formatted(name, literal(name)));
    }
    return lines.toString();
  }

  /** Returns the target and the other origins, by the names of their parameters and fields. */
  private Map<String, String> origins() {
    Map<String, String> origins = new LinkedHashMap<>(Map.of("target", visit.target()));
    origins.putAll(hosts());
    return origins;
  }

  private String readOrigins() {
    StringBuilder lines = new StringBuilder();
    origins()
        .forEach(
            (name, url) ->
                lines.append(
                    "%s = parameters.text(%s, %s);\n"
                        .formatted(name, literal(name), literal(url))));
    return lines.toString();
  }

  /** Returns the builder of the client, with the settings for all calls. */
  private Expression client() {
    List<Expression> permitted = new ArrayList<>(variables.hosts().values());
    permitted.addFirst(Symbol.TARGET);
    List<Call> basics = new ArrayList<>();
    basics.add(call("to", Symbol.TARGET));
    basics.add(call("restrictTo", permitted));
    if (visit.sendsOrigin()) {
      basics.add(call("header", text("Origin"), Symbol.TARGET));
    }
    basics.add(call("connectionsPerUser", number(BROWSER_CONNECTIONS)));

    Set<Call> settings = new LinkedHashSet<>();
    headers
        .defaults()
        .forEach((name, value) -> settings.add(call("header", text(name), text(value))));
    for (Exchange each : visit.exchanges()) {
      CurlSettings curl = each.curl();
      if (curl != null) {
        if (curl.trustsAll()) {
          settings.add(call("trustAll"));
        }
        curl.addresses()
            .forEach(host -> settings.add(call("resolve", text(host.name()), text(host.value()))));
      }
      if (each.isHttp2() && each.origin().equals(visit.target())) {
        settings.add(call("http2"));
      }
    }
    Expression builder = new Chain(new Identifier("Http"), basics, Wrap.NEVER);
    return new Chain(builder, List.copyOf(settings), Wrap.ALWAYS);
  }

  private String literal(String value) {
    return printer.print(text(value));
  }

  private String seconds(long seconds) {
    return printer.print(Symbol.OF_SECONDS.with(number(seconds)));
  }
}
