package io.orcastrike.cli;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.tngtech.archunit.ArchConfiguration;
import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaCall;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaMember;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.domain.JavaType;
import com.tngtech.archunit.core.domain.properties.HasModifiers;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import io.orcastrike.api.Experimental;
import io.orcastrike.core.loader.Compiled;
import io.orcastrike.core.loader.Jar;
import io.orcastrike.core.loader.JarLoader;
import io.orcastrike.fixtures.Checkout;
import io.orcastrike.result.internal.ResultRecords;
import io.orcastrike.spi.LoadedBundle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Date;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What each module may use and what it exposes. The rules are here because this module sees all
 * others. Names without a domain are relative to {@code io.orcastrike}.
 */
class ArchitectureTest {
  private static final String ORCA = "io.orcastrike.";

  enum Module {
    API("api"),
    CORE("core", "result", "spi"),
    HTTP("http"),
    HTTP2("http2"),
    GRPC("grpc"),
    WEBSOCKET("http.websocket"),
    REPORT("report"),
    IMPORT("importer"),
    ES_SINK("elasticsearch"),
    REDIS_TRANSPORT("redis"),
    MAVEN_LOADER("maven"),
    PROBES("probes"),
    MICROMETER("micrometer"),
    NATIVE_TLS("nativetls"),
    OTLP("otlp"),
    SPRING_BOOT_STARTER("spring"),
    TESTKIT("testkit"),
    JUNIT("junit"),
    MAVEN_PLUGIN("plugin"),
    CLI("cli");

    private final List<String> roots;

    Module(String... roots) {
      this.roots = List.of(roots);
    }

    boolean contains(String packageName) {
      if (this == HTTP && WEBSOCKET.contains(packageName)) {
        return false;
      }
      return roots.stream().anyMatch(root -> (packageName + ".").startsWith(ORCA + root + "."));
    }

    Stream<String> packages() {
      return roots.stream().map(root -> ORCA + root);
    }

    JavaClasses classes() {
      return all.that(DescribedPredicate.describe(name(), type -> contains(type.getPackageName())));
    }

    String artifact() {
      return "orca-" + name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  /** Their POMs skip the API check. */
  private static final EnumSet<Module> WITHOUT_API =
      EnumSet.of(Module.CLI, Module.HTTP2, Module.MAVEN_PLUGIN, Module.NATIVE_TLS);

  private static JavaClasses all;
  private static PackageGraph graph;

  @BeforeAll
  static void importClasses() throws IOException {
    // The rules need only the names of library classes, and reading them is slow.
    all =
        ArchConfiguration.withThreadLocalScope(
            configuration -> {
              configuration.setResolveMissingDependenciesFromClassPath(false);
              return new ClassFileImporter()
                  .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
                  .withImportOption(location -> !location.contains("-tests.jar"))
                  .withImportOption(location -> !location.contains("/shaded/"))
                  .withImportOption(location -> !location.contains("/io/orcastrike/fixtures/"))
                  .importPackages("io.orcastrike");
            });
    graph =
        new PackageGraph(
            all, moduleFolders().stream().map(folder -> folder.resolve("src/main/java")).toList());
  }

  private static List<Path> moduleFolders() throws IOException {
    try (Stream<Path> folders = Files.walk(Checkout.root(), 2)) {
      return folders
          .filter(folder -> folder.getFileName().toString().startsWith("orca-"))
          .filter(folder -> Files.isDirectory(folder.resolve("src/main/java")))
          .toList();
    }
  }

  @Test
  void coversEveryModule() throws IOException {
    assertThat(moduleFolders())
        .map(folder -> folder.getFileName().toString())
        .containsExactlyInAnyOrderElementsOf(
            Stream.of(Module.values()).map(Module::artifact).toList());
    assertThat(Module.values()).allMatch(module -> module.classes().size() > 3);
  }

  /**
   * A test's copy of a module would call the internals of a drone that may have another version.
   * Add a new package to {@code HostLibrary.ORCA_PACKAGES}.
   */
  @Test
  void testsCannotBringAnyModule(@TempDir Path folder) throws Exception {
    String shop = Compiled.test("public class Shop implements LoadTest", "");
    Jar jar = new Jar().with("", Compiled.folder(folder, Map.of("Shop.java", shop)));
    List<String> packages = new ArrayList<>(List.of(ORCA + "shaded")); // has no sources
    for (Path module : moduleFolders()) {
      try (Stream<Path> roots = Files.list(module.resolve("src/main/java/io/orcastrike"))) {
        roots.forEach(root -> packages.add(ORCA + root.getFileName()));
      }
    }
    packages.forEach(name -> jar.with(name.replace('.', '/') + "/Own.class", "invalid"));

    try (LoadedBundle test = new JarLoader().load(jar.write(folder.resolve("a.jar")).toString())) {
      assertThat(packages)
          .allSatisfy(
              name ->
                  assertThatThrownBy(() -> test.classLoader().loadClass(name + ".Own"))
                      .isInstanceOf(ClassNotFoundException.class));
    }
  }

  @Test
  void mavenPluginUsesNoOtherModule() {
    assertThat(Module.MAVEN_PLUGIN.classes())
        .flatExtracting(JavaClass::getDirectDependenciesFromSelf)
        .extracting(dependency -> dependency.getTargetClass().getPackageName())
        .filteredOn(name -> name.startsWith(ORCA))
        .containsOnly(ORCA + "plugin");
  }

  @ParameterizedTest
  @EnumSource
  void packagesHaveNoCycles(Module module) {
    assertThat(graph.packages().stream().filter(module::contains).flatMap(graph::cyclicUses))
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          core.internal.leader  | core.internal.drone
          core.internal.drone   | core.internal.leader
          core.internal.engine  | core.internal.drone
          core.internal.metrics | core.internal.recorder
          core.internal.metrics | core.internal.verdict
          http.internal.wire    | http
          http.internal.wire    | api
          elasticsearch         | elasticsearch.internal.kibana
          importer.internal.read | importer.internal.code
          importer.internal.code | importer.internal.read
          report.internal.table | report.internal.text
          report.internal.table | report.internal.html
          """)
  void packageDoesNotUse(String from, String to) {
    assertThat(graph.packages()).contains(ORCA + from, ORCA + to);
    assertThat(graph.reachableFrom(ORCA + from)).doesNotContain(ORCA + to);
  }

  /** A nested class counts as a part of the class around it. */
  @ParameterizedTest
  @ValueSource(
      strings = {"core.internal.engine", "core.internal.verdict", "probes.internal.diagnosis"})
  void classesHaveNoCycles(String packageName) {
    SliceAssignment topLevelClasses =
        new SliceAssignment() {
          @Override
          public SliceIdentifier getIdentifierOf(JavaClass type) {
            return type.getPackageName().equals(ORCA + packageName)
                ? SliceIdentifier.of(topLevel(type))
                : SliceIdentifier.ignore();
          }

          @Override
          public String getDescription() {
            return "the classes of " + packageName;
          }
        };

    slices().assignedFrom(topLevelClasses).should().beFreeOfCycles().check(all);
  }

  /** Small cycles are part of an API, as between a client, its builder and the builder's helper. */
  @Test
  void httpHasNoCycleOfMoreThanThreeClasses() {
    Map<String, Set<String>> uses = new HashMap<>();
    for (JavaClass type : all) {
      if (type.getPackageName().equals(ORCA + "http")) {
        type.getDirectDependenciesFromSelf()
            .forEach(
                use ->
                    uses.computeIfAbsent(topLevel(type), _ -> new HashSet<>())
                        .add(topLevel(use.getTargetClass())));
      }
    }

    assertThat(uses.keySet())
        .allSatisfy(
            type ->
                assertThat(PackageGraph.reachableFrom(type, uses))
                    .filteredOn(other -> PackageGraph.reachableFrom(other, uses).contains(type))
                    .hasSizeLessThanOrEqualTo(3));
  }

  private static String topLevel(JavaClass type) {
    return type.getBaseComponentType().getName().replaceFirst("\\$.*", "");
  }

  @Test
  void reportsUseNoRuleOfTheVerdict() {
    noClasses()
        .should()
        .dependOnClassesThat()
        .resideInAPackage(ORCA + "core.internal.verdict")
        .check(Module.REPORT.classes());
  }

  @Test
  void coreSubpackagesDoNotDependOnRootPackage() {
    assertThat(graph.packages())
        .filteredOn(Module.CORE::contains)
        .noneMatch(name -> graph.reachableFrom(name).contains(ORCA + "core"));
  }

  @Test
  void resultAndSpiDoNotDependOnCore() {
    assertThat(graph.reachableFrom(ORCA + "result"))
        .containsOnly(ORCA + "api", ORCA + "api.internal");
    assertThat(graph.reachableFrom(ORCA + "spi"))
        .containsOnly(ORCA + "api", ORCA + "api.internal", ORCA + "result");
  }

  @Test
  void modulesUseOnlyTheirOwnLibraries() {
    usesOnly(Module.API.classes(), "api");
    usesOnly(
        Module.CORE.classes(),
        "api core result spi shaded",
        "com.sun.management",
        "javax.net.ssl",
        "javax.tools",
        "org.slf4j",
        "com.fasterxml.jackson.annotation",
        "org.HdrHistogram");
    usesOnly(
        Module.HTTP.classes(),
        "api http shaded.jackson",
        "javax.crypto",
        "javax.net",
        "javax.security.auth.x500",
        "javax.xml",
        "org.w3c.dom",
        "jdk.net",
        "org.xml.sax",
        "org.brotli.dec",
        "org.jsoup");
    usesOnly(
        Module.HTTP2.classes(),
        "http2 api.internal http.internal shaded",
        "javax.net.ssl",
        "io.netty");
    usesOnly(Module.WEBSOCKET.classes(), "api http http2");
    usesOnly(
        Module.IMPORT.classes(),
        "importer api.internal shaded.jackson",
        "javax.lang.model",
        "picocli",
        "org.jsoup");
    usesOnly(
        Module.ES_SINK.classes(),
        "elasticsearch api.internal result spi core.internal.net core.internal.text"
            + " core.internal.secret.SecretMask core.internal.loader.MinimumVersion"
            + " core.internal.export.CommonMetrics",
        "javax.net.ssl",
        "org.slf4j",
        "com.fasterxml.jackson",
        "co.elastic.clients",
        "org.elasticsearch.client",
        "org.apache.http");
    usesOnly(
        Module.REDIS_TRANSPORT.classes(),
        "redis api.internal spi core.internal.net shaded",
        "javax.naming",
        "javax.net.ssl",
        "org.slf4j",
        "io.lettuce",
        "io.netty.channel.socket.SocketChannel",
        "io.netty.resolver",
        "io.netty.util.internal.logging",
        "io.netty.util.concurrent");
    usesOnly(
        Module.MAVEN_LOADER.classes(),
        "maven api.internal spi core.internal.net core.internal.loader.HostLibrary"
            + " core.internal.loader.TestFiles result.LockedFile shaded",
        "javax.net.ssl",
        "org.codehaus.plexus",
        "org.sonatype.plexus",
        "org.eclipse.aether",
        "org.apache.maven",
        "org.apache.http");
    usesOnly(
        Module.NATIVE_TLS.classes(),
        "nativetls http.internal.tls http2.internal shaded",
        "javax.net.ssl",
        "io.netty");
    usesOnly(
        Module.OTLP.classes(),
        "otlp api.internal result spi core.internal.export core.internal.net"
            + " core.internal.loader.MinimumVersion",
        "javax.net.ssl",
        "io.opentelemetry");
    usesOnly(in("grpc"), "grpc api", "io.grpc");
    usesOnly(
        in("grpc.json"), "grpc api http.JsonText http.JsonCodec", "io.grpc", "com.google.protobuf");
    usesOnly(
        Module.MICROMETER.classes(),
        "micrometer result spi core.internal.export core.internal.loader.MinimumVersion",
        "io.micrometer.core.instrument");
    usesOnly(
        in("report.internal.html"),
        "report api.Rate api.Selector api.Threshold$Kind api.internal api.client result spi"
            + " core.internal.text shaded.jackson.core",
        "com.sun.net.httpserver");
  }

  @Test
  void librariesAreUsedInFewClasses() {
    // Results are annotated for the mappers of applications, which need not have any Jackson.
    onlyUserOf(
        "com.fasterxml..",
        Module.CORE.classes(),
        "DerivedProperty|Fault|Remark|Distribution|StatsData|CustomValuesData");
    noClasses()
        .should()
        .dependOnClassesThat()
        .resideInAPackage("com.fasterxml..")
        .check(Module.REPORT.classes());
    onlyUserOf(
        "..shaded.jackson..",
        Module.CORE.classes(),
        "Codec|Message|FinalReportBuilder|JournalEntry|EncodedProfile|EncodedThreshold(Builder)?|JsonRows|DerivedProperty|StatsData|\\w*Migrations|\\w+OfFormat\\d+");
    onlyUserOf(
        "..shaded.jackson.(core|databind)..",
        Module.CORE.classes(),
        "Codec|JsonRows|\\w*Migrations|\\w+OfFormat\\d+");
    onlyUserOf("org.HdrHistogram..", Module.CORE.classes(), "Distribution(Builder|Codec)?");
    onlyUserOf(
        "..shaded.jackson..",
        Module.HTTP.classes(),
        "Json(Document|Search|Exception)?|PrivateJackson|AnnotationTranslator|TestAnnotations");
    onlyUserOf("..shaded.jackson..", in("report.internal.html"), "PageData|FlameData|LiveMessage");
  }

  /** All others read the tree, so that each figure has one definition. */
  @ParameterizedTest
  @EnumSource(
      mode = EnumSource.Mode.EXCLUDE,
      names = {"CORE", "TESTKIT"})
  void onlyCoreAndTestkitUseSeries(Module module) {
    noClasses()
        .should()
        .dependOnClassesThat(named("SeriesKey|SeriesStats|StatsTree"))
        .check(module.classes());
  }

  /** A new public type is a promise unless it is marked, so a change to this list needs review. */
  @Test
  void stableTypesAreListed() throws IOException {
    String names =
        stableTypes()
            .filter(JavaClass::isTopLevelClass)
            .map(type -> type.getName() + "\n")
            .sorted()
            .collect(joining());

    Golden.assertIs(Path.of("src/test/resources/stable-types.txt"), names);
  }

  @Test
  void stableSignaturesHaveOnlyStableTypes() {
    assertThat(stableTypes())
        .allSatisfy(
            type -> {
              assertThat(
                      unstable(
                          Stream.concat(
                                  type.getSuperclass().stream(), type.getInterfaces().stream())
                              .filter(parent -> isVisible(parent.toErasure()))))
                  .as("visible supertypes of %s", type.getName())
                  .isEmpty();
              assertThat(type.getMembers())
                  .filteredOn(
                      member -> isVisible(member) && !member.isAnnotatedWith(Experimental.class))
                  .allSatisfy(
                      member ->
                          assertThat(unstable(signature(member)))
                              .as(member.getFullName())
                              .isEmpty());
            });
  }

  /** Otherwise the API check reports a nested type when the type around it is removed. */
  @Test
  void typesWithinExperimentalTypesAreMarked() {
    assertThat(stableTypes())
        .allMatch(type -> type.getEnclosingClass().map(ArchitectureTest::isStable).orElse(true));
  }

  /** A new component would break users of a record's constructor. */
  @Test
  void onlyCompleteRecordsHaveStableConstructors() {
    assertThat(stableTypes().filter(JavaClass::isRecord))
        .filteredOn(
            type ->
                type.getConstructors().stream()
                    .anyMatch(each -> isVisible(each) && !each.isAnnotatedWith(Experimental.class)))
        .extracting(JavaClass::getSimpleName)
        .containsOnly("Bucket", "Delivery", "LockedFile", "Percentile", "Rate", "Target");
  }

  @Test
  void commandLineExposesOnlyMain() {
    assertThat(in("cli"))
        .filteredOn(ArchitectureTest::isExposed)
        .extracting(JavaClass::getSimpleName)
        .containsOnly("Main");
  }

  /** An interface can grow without breaking a constructor call or a record pattern. */
  @Test
  void resultsAreInterfacesUnlessTheyAreSmallValues() {
    assertThat(in("result"))
        .filteredOn(type -> isStable(type) && !type.isInterface() && !type.isEnum())
        .extracting(JavaClass::getSimpleName)
        .containsOnly(
            "Answer",
            "Bucket",
            "Deliveries",
            "Delivery",
            "Distribution",
            "LockedFile",
            "Point",
            "RunOutcome");
  }

  @Test
  void immutableBuildersMarkTheirCopies() {
    String builders =
        "ArrivalRate|Users|Iterations|LoadProfile|Feeder|Ledger|Threshold|Metric|Form|OAuth|GrpcChannel"
            + "|Swarm|DroneLimits|CompareSettings";

    assertThat(
            all.that(named(builders)).stream()
                .filter(ArchitectureTest::isExposed)
                .flatMap(type -> type.getMethods().stream())
                .filter(
                    method ->
                        isVisible(method) && !method.getModifiers().contains(JavaModifier.STATIC))
                .filter(method -> method.getRawReturnType().equals(method.getOwner())))
        .isNotEmpty()
        .allMatch(method -> method.isAnnotatedWith(ORCA + "api.internal.CheckReturnValue"));
  }

  @Test
  void everyResultInterfaceHasOneListedRecord() {
    Map<String, List<String>> listed = new TreeMap<>();
    ResultRecords.forEach((type, record) -> listed.put(type.getName(), List.of(record.getName())));

    assertThat(
            in("result").stream()
                .filter(type -> type.isInterface() && isExposed(type) && !type.reflect().isSealed())
                .collect(
                    toMap(
                        JavaClass::getName,
                        type -> type.getSubclasses().stream().map(JavaClass::getName).toList())))
        .isEqualTo(listed);
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "CLI")
  void publicSignaturesHaveNoInternalOrLibraryTypes(Module module) {
    String wrapped =
        switch (module) {
          case GRPC -> "io\\.grpc\\..*";
          case MICROMETER -> "io\\.micrometer\\..*";
          case TESTKIT, JUNIT -> "org\\.(junit|assertj)\\..*";
          default -> "";
        };
    Stream<String> leaks =
        module.classes().stream()
            .filter(ArchitectureTest::isExposed)
            .flatMap(type -> type.getMembers().stream())
            .filter(ArchitectureTest::isVisible)
            .flatMap(
                member ->
                    member.getAllInvolvedRawTypes().stream()
                        .map(JavaClass::getBaseComponentType)
                        .filter(type -> !type.isPrimitive())
                        .filter(type -> !type.getName().matches("javax?\\..*|" + wrapped))
                        .filter(type -> !type.getName().startsWith(ORCA) || !isExposed(type))
                        .map(type -> member.getFullName() + " exposes " + type.getName()));
    assertThat(leaks).isEmpty();
  }

  @ParameterizedTest
  @EnumSource(
      mode = EnumSource.Mode.EXCLUDE,
      names = {"CLI", "MAVEN_PLUGIN", "JUNIT", "TESTKIT"})
  void librariesDoNotPrintExitReadEnvironmentOrLoadServices(Module module) {
    noClasses()
        // These find the optional modules, plug-ins, and the drivers on a test's own class path.
        // HttpProxy reads the environment only for the advice in an error, and MavenSettings as
        // Maven does.
        .that(
            named("TlsEngines|Http2Engine|Analyses|Plugins|JdbcDrivers|HttpProxy|MavenSettings")
                .negate())
        .should()
        .accessField(System.class, "out")
        .orShould()
        .accessField(System.class, "err")
        .orShould()
        .callMethodWhere(call("java\\.lang\\.(System|Runtime)", "exit|halt|getenv"))
        .orShould()
        .callMethodWhere(call("java\\.lang\\.Throwable", "printStackTrace"))
        .orShould()
        .dependOnClassesThat()
        .haveFullyQualifiedName("java.util.ServiceLoader")
        .check(module.classes());
  }

  @Test
  void metricsDoNotDependOnThresholdsOrVerdicts() {
    noClasses()
        .should()
        .dependOnClassesThat(named("Threshold|ThresholdResult|Metric|Verdict"))
        .check(in("core.internal.metrics"));
  }

  @Test
  void protocolUsesNoThreadsNetworkClockOrRandomness() {
    noClasses()
        .should()
        .dependOnClassesThat(
            resideInAnyPackage("java.util.concurrent..", "java.net..", "java.util.random..")
                .or(
                    nameMatching(
                        "java\\.lang\\.(Thread.*|Runtime|ProcessHandle.*)"
                            + "|java\\.nio\\.channels\\..*(Socket|Selector).*"
                            + "|java\\.util\\.(Random|SplittableRandom|UUID|Timer.*)"
                            + "|java\\.security\\.SecureRandom"
                            + "|java\\.time\\.(Clock|InstantSource)"
                            + "|io\\.orcastrike\\.spi\\.(Clock|SystemClock)")))
        .check(in("core.internal.protocol"));
  }

  /**
   * A debug run only shows how long its steps took, and measures nothing; nor does the timer. Waits
   * for messages use the clock by which clients note arrivals.
   */
  @ParameterizedTest
  @EnumSource(names = {"API", "CORE"})
  void accessesTimeOnlyThroughClock(Module module) {
    noClasses()
        .that(named("SystemClock|DebugRun|WindowsTimer|Replies|MessageWait|MessageBuffer").negate())
        .should()
        .callMethodWhere(call("java\\.lang\\.System", "nanoTime|currentTimeMillis"))
        .orShould()
        .callMethodWhere(call("java\\.time\\..*", "now"))
        .orShould()
        .callMethodWhere(call("java\\.lang\\.Thread|java\\.util\\.concurrent\\.TimeUnit", "sleep"))
        .orShould()
        .callConstructor(Date.class)
        .check(module.classes());
  }

  @ParameterizedTest
  @EnumSource(names = {"API", "CORE"})
  void classNamesAvoidBannedWords(Module module) {
    noClasses()
        .should()
        .haveNameMatching(
            ".*\\.[^.]*((Manager|Helper|Util|Agent|Worker|Master|Slave|VirtualUser|Tps)[^.]*|Impl)")
        .check(module.classes());
  }

  /** Checks that classes use nothing but the JDK, these parts of Orca and these libraries. */
  private static void usesOnly(JavaClasses classes, String orca, String... libraries) {
    List<String> allowed =
        Stream.concat(
                Stream.of((orca + " api.Experimental").split(" ")).map(name -> ORCA + name),
                Stream.concat(Stream.of("java", "org.jspecify"), Stream.of(libraries)))
            .toList();
    noClasses()
        .should()
        .dependOnClassesThat(
            DescribedPredicate.describe(
                "are not in " + allowed,
                type ->
                    !type.getBaseComponentType().isPrimitive()
                        && allowed.stream().noneMatch(name -> isIn(type, name))))
        .check(classes);
  }

  private static boolean isIn(JavaClass type, String packageOrClass) {
    return (type.getBaseComponentType().getName() + ".").startsWith(packageOrClass + ".");
  }

  private static void onlyUserOf(String library, JavaClasses classes, String users) {
    noClasses()
        .that(named(users).negate())
        .should()
        .dependOnClassesThat()
        .resideInAPackage(library)
        .check(classes);
  }

  private static JavaClasses in(String packageName) {
    return all.that(resideInAPackage(ORCA + packageName));
  }

  /** Matches Orca's top-level classes with these simple names, and their nested classes. */
  private static DescribedPredicate<JavaClass> named(String names) {
    return nameMatching("io\\.orcastrike\\..*\\.(" + names + ")(\\$.*)?").forSubtype();
  }

  private static DescribedPredicate<JavaCall<?>> call(String owners, String methods) {
    return DescribedPredicate.describe(
        owners + "." + methods,
        call -> call.getTargetOwner().getName().matches(owners) && call.getName().matches(methods));
  }

  private static Stream<JavaClass> stableTypes() {
    return EnumSet.complementOf(WITHOUT_API).stream()
        .flatMap(module -> module.classes().stream())
        .filter(ArchitectureTest::isStable);
  }

  /**
   * Returns the names of Orca's types that are not stable, among these and their type arguments.
   */
  private static List<String> unstable(Stream<? extends JavaType> types) {
    return types
        .flatMap(type -> type.getAllInvolvedRawTypes().stream())
        .map(JavaClass::getBaseComponentType)
        .filter(type -> type.getName().startsWith(ORCA) && !isStable(type))
        .map(JavaClass::getName)
        .toList();
  }

  private static Stream<JavaClass> signature(JavaMember member) {
    List<JavaClass> thrown =
        member instanceof JavaCodeUnit code ? code.getExceptionTypes() : List.of();
    return Stream.concat(member.getAllInvolvedRawTypes().stream(), thrown.stream());
  }

  /** The rule of the API check in the root POM. */
  private static boolean isStable(JavaClass type) {
    return isExposed(type) && !type.isAnnotatedWith(Experimental.class);
  }

  private static boolean isExposed(JavaClass type) {
    return isVisible(type)
        && !type.getName().contains(".internal.")
        && type.getEnclosingClass().map(ArchitectureTest::isExposed).orElse(true);
  }

  private static boolean isVisible(HasModifiers element) {
    return !element.getModifiers().contains(JavaModifier.SYNTHETIC)
        && (element.getModifiers().contains(JavaModifier.PUBLIC)
            || element.getModifiers().contains(JavaModifier.PROTECTED));
  }
}
