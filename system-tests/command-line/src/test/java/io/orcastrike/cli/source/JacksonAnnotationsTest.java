package io.orcastrike.cli.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.orcastrike.api.Iteration;
import io.orcastrike.api.LoadTest;
import io.orcastrike.core.internal.loader.TestFiles;
import io.orcastrike.core.loader.InlineBundle;
import io.orcastrike.core.loader.InlineBundleLoader;
import io.orcastrike.core.loader.LibraryResolver;
import io.orcastrike.http.Http;
import io.orcastrike.maven.MavenLoader;
import io.orcastrike.spi.LoadedBundle;
import io.orcastrike.spi.TestBundle;
import io.orcastrike.testkit.FakeIteration;
import java.io.File;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A test's annotations apply whichever Jackson it brings. The build copies the other Jacksons. */
@Timeout(120)
@Tag("slow")
class JacksonAnnotationsTest {
  private static final String SOURCE =
      """
      import com.fasterxml.jackson.annotation.*;
      import com.fasterxml.jackson.core.*;
      import com.fasterxml.jackson.databind.*;
      import com.fasterxml.jackson.databind.annotation.*;
      import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
      import io.orcastrike.api.*;
      import io.orcastrike.http.*;
      import java.lang.annotation.*;
      import java.time.LocalDate;
      import java.util.*;

      public class Orders implements LoadTest, java.util.function.BiFunction<String, Iteration, String> {
        @Retention(RetentionPolicy.RUNTIME) @JacksonAnnotationsInside @JsonIgnore @interface Hidden {}

        enum State { @JsonProperty("open") OPEN }

        @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
        @JsonSubTypes(@JsonSubTypes.Type(value = Cash.class, name = "cash"))
        interface Payment {}

        record Cash(int cents) implements Payment {}

        @JsonIgnoreProperties("salt")
        static class Base { public String salt = "private"; }

        static class Buyer extends Base {
          private final String name;
          @JsonCreator Buyer(@JsonProperty("name") String name) { this.name = name; }
          public String getName() { return name; }
          @Hidden public String getPin() { return "private"; }
        }

        static class Mask extends JsonSerializer<String> {
          public void serialize(String s, JsonGenerator to, SerializerProvider p) throws java.io.IOException {
            to.writeString("****");
          }
        }

        record Card(@JsonSerialize(using = Mask.class) String number, @JsonIgnore String code) {}

        @JsonNaming(PropertyNamingStrategies.SnakeCaseStrategy.class)
        @JsonPropertyOrder(alphabetic = true)
        record Order(
            Buyer buyer,
            Card card,
            @JsonFormat(pattern = "dd.MM.yyyy") LocalDate dueDay,
            @JsonProperty("id") @JsonSerialize(using = ToStringSerializer.class) long number,
            @JsonIgnore String password,
            Payment payment,
            State state,
            JsonNode tree) {}

        public Plan plan(Parameters p) { return null; }

        public String apply(String url, Iteration it) {
          try (Http http = Http.to(url).sharedConnections(1).open()) {
            Order order = new Order(new Buyer("ann"), new Card("private", "private"), LocalDate.of(2026, 1, 2),
                7, "private", new Cash(5), State.OPEN, new ObjectMapper().readTree("{\\"a\\":1}"));
            Order read = http.user(it).request().json(List.of(order)).post("/").jsonList(Order.class).get(0);
            return http.user(it).request().json(read).post("/").text();
          } catch (Exception e) {
            throw new IllegalStateException(e);
          }
        }
      }
      """;

  /** Uses annotations that every version has, and one that Orca's Jackson lacks if told to. */
  private static final String PLAIN =
      """
      import com.fasterxml.jackson.annotation.*;
      import io.orcastrike.api.*;
      import io.orcastrike.http.*;

      public class Orders implements LoadTest, java.util.function.BiFunction<String, Iteration, String> {
        record Login(@JsonProperty("user") String name, %s String password) {}

        public Plan plan(Parameters p) { return null; }

        public String apply(String url, Iteration it) {
          try (Http http = Http.to(url).sharedConnections(1).open()) {
            return http.user(it).request().json(new Login("ann", "private")).post("/").text();
          } catch (java.io.IOException | InterruptedException e) {
            throw new IllegalStateException(e);
          }
        }
      }
      """;

  /** Takes imports, members and the expression to return. */
  private static final String SCRIPT =
      """
      import com.fasterxml.jackson.annotation.*;
      import io.orcastrike.api.*;
      import io.orcastrike.http.*;
      import java.time.*;
      import java.util.*;
      %s
      public class Orders implements LoadTest, java.util.function.BiFunction<String, Iteration, String> {
        record Box(Object value) {}
        HttpUser user;
        %s
        Response echo(Object value) throws Exception { return user.request().json(value).post("/"); }
        String json(Object value) throws Exception { return echo(value).text(); }

        public Plan plan(Parameters p) { return null; }

        public String apply(String url, Iteration it) {
          Thread.currentThread().setContextClassLoader(getClass().getClassLoader()); // as on a drone
          try (Http http = Http.to(url).sharedConnections(1).open()) {
            user = http.user(it);
            return %s;
          } catch (Exception e) {
            throw new IllegalStateException(e);
          }
        }
      }
      """;

  /**
   * Returns lines with two texts each: what Orca has made of a value, and what the test's mapper.
   */
  private static final String KINDS =
      SCRIPT.formatted(
          """
          import com.fasterxml.jackson.core.*;
          import com.fasterxml.jackson.databind.*;
          import com.fasterxml.jackson.databind.annotation.*;
          import com.fasterxml.jackson.databind.json.JsonMapper;
          import org.openapitools.jackson.nullable.JsonNullable;
          """,
          """
          static class Document {
            private String eTag = "v0";
            public String getETag() { return eTag; }
            public void setETag(String eTag) { this.eTag = eTag; }
          }
          enum Level { HIGH; public String toString() { return "High priority"; } }
          record Ticket(Level level) {}
          record Period(Month month, Locale locale) {}
          record Patch(JsonNullable<String> nickname) {}
          static class Euros extends JsonSerializer<String> {
            public void serialize(String s, JsonGenerator to, SerializerProvider p) throws java.io.IOException {
              to.writeString(s + " EUR");
            }
          }
          static class Price {
            @JsonSerialize(using = Euros.class) public String net = "5";
            public String cost = "internal";
          }
          static class Flat { public String sku = "a"; @JsonUnwrapped public Price price = new Price(); }
          record Hidden(@JsonIgnoreProperties("cost") Price price) {}
          record Typed(
              @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
              @JsonSubTypes(@JsonSubTypes.Type(value = Price.class, name = "price")) Object body) {}

          String compare() throws Exception {
            JsonMapper own = JsonMapper.builder().findAndAddModules().build();
            Document document = new Document();
            document.setETag("v7");
            StringBuilder lines = new StringBuilder();
            for (Object value : List.of(
                new Period(Month.MARCH, Locale.GERMANY), Optional.of(document), // needs modules
                document, new Document[] {document}, new Ticket(Level.HIGH), Map.of(Level.HIGH, 1),
                new Patch(JsonNullable.of("Bo")), new Flat(), new Hidden(new Price()),
                new Typed(new Price()), Locale.GERMANY)) {
              String json = own.writeValueAsString(value);
              lines.append(json(value) + "|" + json + "\\n");
              if (value.getClass().getClassLoader() != null) {
                String again = own.writeValueAsString(own.readValue(json, value.getClass()));
                Object whole = echo(json).json(value.getClass());
                Object part = echo("[1," + json + ",2]").json("/1", value.getClass());
                lines.append(own.writeValueAsString(whole) + "|" + again + "\\n");
                lines.append(own.writeValueAsString(part) + "|" + again + "\\n");
              }
            }
            return lines.toString();
          }
          """,
          "compare()");

  private static final String EXPECTED =
      """
      {"buyer":{"name":"ann"},"card":{"number":"****"},"due_day":"02.01.2026","id":"7",\
      "payment":{"kind":"cash","cents":5},"state":"open","tree":{"a":1}}\
      """;

  private static final Path ANNOTATIONS_2 = Path.of("target/jackson2/jackson-annotations.jar");
  private static final List<Path> JDK_MODULES =
      List.of(
          Path.of("target/jackson-modules/jackson-datatype-jdk8.jar"),
          Path.of("target/jackson-modules/jackson-datatype-jsr310.jar"));
  private static final List<Path> NULLABLE =
      List.of(Path.of("target/jackson-modules/jackson-databind-nullable.jar"));

  @TempDir static Path folder;
  private static HttpServer echo;
  private static Path forJackson2;
  private static Path forJackson3;

  @BeforeAll
  static void start() throws IOException {
    echo = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    echo.createContext(
        "/",
        exchange -> {
          try (exchange) {
            byte[] body = exchange.getRequestBody().readAllBytes();
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
          }
        });
    echo.start();
    forJackson2 = compile(SOURCE, jackson(2));
    forJackson3 = compile(inVersion3(SOURCE), jackson(3));
  }

  private static String inVersion3(String source) {
    return source
        .replaceAll("com.fasterxml(?=.jackson.(core|databind))", "tools")
        .replace("JsonSerializer<", "ValueSerializer<")
        .replace("SerializerProvider p) throws java.io.IOException", "SerializationContext p)");
  }

  @AfterAll
  static void stop() {
    echo.stop(0);
  }

  @Test
  void applyInSingleFileSentToDroneAndLeaveNoClassLoaderBehind() throws Exception {
    Path source = Files.writeString(folder.resolve("Orders.java"), SOURCE);
    InlineBundle packed =
        new JavaSource(source, MavenLoader.builder().build()).compile().pack(Optional.empty());

    WeakReference<ClassLoader> loader = runAsDrone(packed);

    for (int i = 0; i < 100 && !loader.refersTo(null); i++) {
      System.gc();
    }
    assertThat(loader.get()).isNull();
  }

  private static WeakReference<ClassLoader> runAsDrone(InlineBundle packed) throws Exception {
    try (TestBundle found =
            InlineBundleLoader.of(packed, LibraryResolver.NONE).find(packed.address().toString());
        LoadedBundle loaded = found.open()) {
      assertThat(sent(loaded.test())).isEqualTo(EXPECTED);
      return new WeakReference<>(loaded.classLoader());
    }
  }

  @Test
  void applyWithOlderJackson2() throws Exception {
    assertThat(sent(forJackson2, plus(jackson(2), JDK_MODULES))).isEqualTo(EXPECTED);
  }

  @Test
  void namesTheModuleThatJackson2LacksForAValueThatNeedsThatJackson() {
    assertThatThrownBy(() -> sent(forJackson2, jackson(2)))
        .hasStackTraceContaining("add com.fasterxml.jackson.datatype:jackson-datatype-jsr310");
  }

  @Test
  void sendsAndReadsWhatJackson3Does() throws Exception {
    assertSameAsOwn(inVersion3(KINDS), plus(jackson(3), NULLABLE));
  }

  @Test
  void sendsAndReadsWhatJackson2Does() throws Exception {
    assertSameAsOwn(KINDS, plus(jackson(2), plus(JDK_MODULES, NULLABLE)));
  }

  @Test
  void sendsAndReadsWhatJackson2DoesWithoutItsModulesForTheJdk() throws Exception {
    assertSameAsOwn(KINDS.replaceAll(".*// needs.*", ""), plus(jackson(2), NULLABLE));
  }

  @Test
  void prefersJackson3IfTheTestHasBoth() throws Exception {
    assertSameAsOwn(inVersion3(KINDS), plus(both(), NULLABLE));
  }

  private static void assertSameAsOwn(String source, List<Path> libraries) throws Exception {
    Path classes = compile(source, libraries);

    for (String lines : List.of(sent(classes, libraries), sentInApplication(classes, libraries))) {
      assertThat(lines.lines().map(line -> line.split("\\|", -1)))
          .hasSizeGreaterThan(20)
          .allSatisfy(pair -> assertThat(pair[0]).isEqualTo(pair[1]));
    }
  }

  @Test
  void usesJackson2ForAClassWithItsAnnotationsIfTheTestHasBoth() throws Exception {
    assertThat(sent(forJackson2, both())).isEqualTo(EXPECTED);
    assertThat(
            evaluate(
                "json(new Box(new Snake(1))) + json(new Box(Level.HIGH))",
                """
                @com.fasterxml.jackson.databind.annotation.JsonNaming(
                    com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy.class)
                record Snake(int dueDay) {}
                enum Level { HIGH; public String toString() { return "by Jackson 3"; } }
                """,
                both()))
        .isEqualTo("{\"value\":{\"due_day\":1}}{\"value\":\"by Jackson 3\"}");
  }

  @Test
  void writesDatesAndOptionalsThatTheTestsJackson2CannotWrite() throws Exception {
    assertThat(
            evaluate(
                "json(new Due(LocalDate.EPOCH, Optional.of(1))) + json(new Box(Optional.of(2)))"
                    + " + echo(\"{\\\"day\\\":\\\"1970-01-01\\\"}\").json(Due.class)",
                "record Due(LocalDate day, Optional<Integer> count) {}",
                jackson(2)))
        .isEqualTo(
            "{\"day\":\"1970-01-01\",\"count\":1}{\"value\":2}"
                + "Due[day=1970-01-01, count=Optional.empty]");
  }

  @Test
  void ignoresAJackson3WhoseJarsDoNotMatch() throws Exception {
    List<Path> libraries = plus(jackson(2), jackson(3)); // the annotations are too old for it

    assertThat(evaluate("json(new Box(1))", "", libraries)).isEqualTo("{\"value\":1}");
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void convertsBesideAModuleThatCannotBeLoaded(int version) throws Exception {
    Path broken = Files.createTempDirectory(folder, "module");
    Path services = Files.createDirectories(broken.resolve("META-INF/services"));
    Files.writeString(services.resolve("com.fasterxml.jackson.databind.Module"), "example.Gone");
    Files.writeString(services.resolve("tools.jackson.databind.JacksonModule"), "example.Gone");

    assertThat(
            evaluate(
                "json(new Item(7))",
                "record Item(int id) {}",
                plus(anyJackson(version), List.of(broken))))
        .isEqualTo("{\"id\":7}");
  }

  @Test
  void lendsNoJackson2ToATestWithJackson3() throws Exception {
    String lookUp = "Class.forName(\"com.fasterxml.jackson.databind.JsonNode\").getSimpleName()";

    assertThat(evaluate(lookUp, "", List.of(ANNOTATIONS_2))).isEqualTo("JsonNode");
    assertThatThrownBy(() -> evaluate(lookUp, "", jackson(3)))
        .hasRootCauseInstanceOf(ClassNotFoundException.class);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 2, 3})
  void writesSecretsRowsKeysAndTypeIdsWithAnyJackson(int version) throws Exception {
    String types =
        """
        record Plain(Secret pin, Row row) {}
        record Named(@JsonProperty("code") Secret pin, @JsonProperty("data") List<Row> rows) {}
        record Sku(@JsonValue String text) {}
        enum State { @JsonProperty("open") OPEN }
        record Keys(Map<Sku, Integer> bySku, Map<State, Integer> byState, Map<Box, Integer> none) {}
        @JsonIdentityInfo(generator = ObjectIdGenerators.IntSequenceGenerator.class)
        static class Node { public int a; }
        @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind") @JsonTypeName("cash")
        record Cash(int cents) {}
        Secret pin = Parameters.of(Map.of(), name -> Optional.of("1234")).secret("pin");
        Row row = new Row(new TreeMap<>(Map.of("a", "1.50", "b", "7")), Set.of("a"));
        Node node = new Node();
        """;
    String values =
        """
        String.join("\\n", json(new Plain(pin, row)), json(new Named(pin, List.of(row))),
            json(new Box(pin)), json(new Keys(Map.of(new Sku("t"), 1), Map.of(State.OPEN, 2), Map.of())),
            json(new Box(List.of(node, node))), json(List.of(new Cash(5))))
        """;

    assertThat(evaluate(values, types, anyJackson(version)).lines())
        .containsExactly(
            "{\"pin\":\"1234\",\"row\":{\"a\":1.50,\"b\":\"7\"}}",
            "{\"code\":\"1234\",\"data\":[{\"a\":1.50,\"b\":\"7\"}]}",
            "{\"value\":\"1234\"}",
            "{\"bySku\":{\"t\":1},\"byState\":{\"open\":2},\"none\":{}}",
            "{\"value\":[{\"@id\":1,\"a\":0},1]}",
            "[{\"kind\":\"cash\",\"cents\":5}]");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 2, 3})
  void readsStrictlyAndNamesThePlaceWithAnyJackson(int version) throws Exception {
    String types =
        """
        enum State { OPEN }
        record Item(int id, State state) {}
        record Login(@JsonIgnore String password) {}
        String read(String item) {
          return error(() -> echo("{'a':[%s]}".formatted(item).replace('\\'', '"')).jsonList("/a", Item.class));
        }
        String error(java.util.concurrent.Callable<?> call) {
          try { return call.call().toString(); } catch (Exception e) { return e.getMessage().replace('\\n', ' '); }
        }
        """;
    String values =
        """
        String.join("\\n", read("{'more':1}"), read("{'id':''}"), read("{'id':1.5}"), read("{'state':0}"),
            error(() -> echo("{}{}").json(Item.class)), error(() -> echo("null").json(Item.class)),
            error(() -> json(new Box(List.of(new Object())))),
            error(() -> json(new Box(Map.of(new Login("hunter2"), 1)))))
        """;

    assertThat(evaluate(values, types, anyJackson(version)).lines())
        .satisfiesExactly(
            line -> assertThat(line).isEqualTo("[Item[id=0, state=null]]"),
            line -> assertThat(line).startsWith("cannot read JSON as Item[] at \"/a/0/id\": "),
            line -> assertThat(line).startsWith("cannot read JSON as Item[] at \"/a/0/id\": "),
            line -> assertThat(line).startsWith("cannot read JSON as Item[] at \"/a/0/state\": "),
            line -> assertThat(line).startsWith("invalid JSON body: it has more than one value"),
            line -> assertThat(line).startsWith("no JSON value at \"\""),
            line ->
                assertThat(line).startsWith("cannot write Orders$Box as JSON (at \"/value/0\")"),
            line -> assertThat(line).contains("cannot be a map key").doesNotContain("hunter2"));
  }

  /** Returns the value of an expression in a test that has these members and libraries. */
  private static String evaluate(String expression, String members, List<Path> libraries)
      throws Exception {
    return sent(compile(SCRIPT.formatted("", members, expression), libraries), libraries);
  }

  /** Returns a Jackson with its modules for the JDK, or only the annotations for version 0. */
  private static List<Path> anyJackson(int version) throws IOException {
    return version == 0
        ? List.of(ANNOTATIONS_2)
        : plus(jackson(version), version == 2 ? JDK_MODULES : List.of());
  }

  private static List<Path> both() throws IOException {
    return plus(jackson(3), anyJackson(2));
  }

  private static List<Path> plus(List<Path> first, List<Path> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }

  @Test
  void applyWithJackson3() throws Exception {
    assertThat(sent(forJackson3, jackson(3))).isEqualTo(EXPECTED);
  }

  @Test
  void applyWithAnnotationsOnlyOrNoJackson() throws Exception {
    Path classes = compile(PLAIN.formatted("@JsonIgnore"), List.of(ANNOTATIONS_2));

    assertThat(sent(classes, List.of(ANNOTATIONS_2))).isEqualTo("{\"user\":\"ann\"}");
    assertThat(sent(classes, List.of())).isEqualTo("{\"user\":\"ann\"}");
  }

  @Test
  void applyInApplicationWithJackson3() throws Exception {
    assertThat(sentInApplication(forJackson3, jackson(3))).isEqualTo(EXPECTED);
  }

  @Test
  void rejectsAnnotationOfNewerJackson() throws Exception {
    Path newer =
        compile(
            "package com.fasterxml.jackson.annotation; import java.lang.annotation.*;"
                + " @Retention(RetentionPolicy.RUNTIME) public @interface JsonRedact {}",
            "JsonRedact",
            List.of());
    List<Path> libraries = List.of(newer, ANNOTATIONS_2);
    Path classes = compile(PLAIN.formatted("@JsonRedact"), libraries);

    assertThatThrownBy(() -> sent(classes, libraries))
        .hasMessageContaining("cannot apply @com.fasterxml.jackson.annotation.JsonRedact")
        .hasMessageContaining("jsonCodec");
  }

  @Test
  void rejectsAnnotationsOfMissingJackson3() throws Exception {
    Path classes =
        compile(PLAIN.formatted("@tools.jackson.databind.annotation.JsonSerialize"), jackson(3));

    assertThatThrownBy(() -> sent(classes, List.of()))
        .hasMessageContaining(
            "Orders$Login has the annotation @tools.jackson.databind.annotation.JsonSerialize")
        .hasMessageContaining("add tools.jackson.core:jackson-databind");
  }

  @Test
  void rejectsAnnotationsInApplicationWithoutJackson() throws Exception {
    Path classes = compile(PLAIN.formatted("@JsonIgnore"), List.of(ANNOTATIONS_2));

    assertThatThrownBy(() -> sentInApplication(classes, List.of()))
        .hasMessageContaining("Orders$Login has the annotation @com.fasterxml.jackson.annotation.")
        .hasMessageContaining("add com.fasterxml.jackson.core:jackson-annotations");
  }

  @Test
  void rejectsBundleInApplicationWithoutJackson() throws Exception {
    Path classes = withOwnAnnotation("@JacksonAnnotationsInside @JsonIgnore");

    assertThat(sentInApplication(classes, List.of(ANNOTATIONS_2))).isEqualTo("{\"name\":\"ann\"}");
    assertThatThrownBy(() -> sentInApplication(classes, List.of()))
        .hasMessageContaining("Own has the annotation @com.fasterxml.jackson.annotation.");
  }

  @Test
  void needsNoJacksonWithoutItsAnnotations() throws Exception {
    assertThat(sentInApplication(withOwnAnnotation(""), List.of()))
        .isEqualTo("{\"name\":\"ann\",\"password\":\"private\"}");
  }

  /** Compiles a test whose only annotation is one of its own, which has the given ones. */
  private static Path withOwnAnnotation(String bundled) throws IOException {
    String own =
        "@java.lang.annotation.Retention(java.lang.annotation.RetentionPolicy.RUNTIME) %s"
            + " @interface Own {}";
    return compile(
        PLAIN.replace("@JsonProperty(\"user\")", "").formatted("@Own") + own.formatted(bundled),
        List.of(ANNOTATIONS_2));
  }

  @Test
  void needsOneJacksonIfClassIsAnnotatedForBoth() throws Exception {
    String both =
        "@JsonIgnore @tools.jackson.databind.annotation.JsonSerialize"
            + " @com.fasterxml.jackson.databind.annotation.JsonSerialize";
    Path classes =
        compile(
            PLAIN.formatted(both),
            Stream.concat(jackson(3).stream(), jackson(2).stream()).toList());

    assertThat(sentInApplication(classes, jackson(2))).isEqualTo("{\"user\":\"ann\"}");
    assertThat(sentInApplication(classes, jackson(3))).isEqualTo("{\"user\":\"ann\"}");
  }

  /** Runs the test on a class path that has Orca, and no Jackson besides these libraries. */
  private static String sentInApplication(Path classes, List<Path> libraries) throws Exception {
    ClassLoader onlyOrca =
        new ClassLoader(ClassLoader.getPlatformClassLoader()) {
          @Override
          protected Class<?> findClass(String name) throws ClassNotFoundException {
            if (!name.startsWith("io.orcastrike.")) {
              throw new ClassNotFoundException(name);
            }
            return Class.forName(name);
          }
        };
    List<URL> urls = new ArrayList<>(List.of(classes.toUri().toURL()));
    for (Path jar : libraries) {
      urls.add(jar.toUri().toURL());
    }
    try (URLClassLoader flat = new URLClassLoader(urls.toArray(URL[]::new), onlyOrca)) {
      return sent(flat.loadClass("Orders").getConstructor().newInstance());
    }
  }

  private static String sent(Path classes, List<Path> libraries) throws Exception {
    List<Path> classPath = Stream.concat(Stream.of(classes), libraries.stream()).toList();
    try (TestBundle found = TestFiles.of(classPath, Optional.empty()).find("orders");
        LoadedBundle loaded = found.open()) {
      return sent(loaded.test());
    }
  }

  /** Runs the test's code on a thread that ends, as a drone does. */
  @SuppressWarnings("unchecked")
  private static String sent(Object test) throws Exception {
    String url = "http://127.0.0.1:" + echo.getAddress().getPort();
    try (FakeIteration it = new FakeIteration()) {
      FutureTask<String> call =
          new FutureTask<>(() -> ((BiFunction<String, Iteration, String>) test).apply(url, it));
      Thread.ofVirtual().start(call).join();
      return call.get();
    }
  }

  private static List<Path> jackson(int version) throws IOException {
    try (Stream<Path> jars = Files.list(Path.of("target/jackson" + version))) {
      return jars.toList();
    }
  }

  private static Path compile(String source, List<Path> libraries) throws IOException {
    return compile(source, "Orders", libraries);
  }

  private static Path compile(String source, String name, List<Path> libraries) throws IOException {
    Path classes = Files.createTempDirectory(folder, "classes");
    Path file = Files.writeString(folder.resolve(name + ".java"), source);
    String classPath =
        Stream.concat(
                Stream.of(LoadTest.class, Http.class).map(ClassLocation::of), libraries.stream())
            .map(Path::toString)
            .collect(Collectors.joining(File.pathSeparator));
    String[] arguments = {
      "-proc:none", "-d", classes.toString(), "-cp", classPath, file.toString()
    };
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments)).isZero();
    return classes;
  }
}
