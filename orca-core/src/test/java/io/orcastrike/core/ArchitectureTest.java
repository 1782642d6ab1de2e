package io.orcastrike.core;

import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaCall;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The rules of docs: what may know what. */
@Tag("machine")
class ArchitectureTest {
  private static final String OURS = "io.orcastrike..";

  /** A rehearsal plays one iteration of each scenario, shows how long it took, measures nothing. */
  private static final String TIMED_BY_THE_SYSTEM =
      "io\\.orcastrike\\.core\\.(DebugRun|StandaloneIteration)";

  /** These begin runs and drones; all else in their package is for everybody, and needs nobody. */
  private static final Set<String> FRONT_DOOR =
      Set.of(
          "Orca",
          "DroneBuilder",
          "StartedRun",
          "StartedDrone",
          "LocalDrones",
          "Preview",
          "DebugRun",
          "StandaloneIteration");

  private static final SliceAssignment ROOMS =
      new SliceAssignment() {
        @Override
        public SliceIdentifier getIdentifierOf(JavaClass type) {
          String name = type.getName().replaceAll(".*\\.", "").replaceAll("\\$.*", "");
          boolean begins =
              type.getPackageName().equals("io.orcastrike.core") && FRONT_DOOR.contains(name);
          return SliceIdentifier.of(type.getPackageName() + (begins ? " (front door)" : ""));
        }

        @Override
        public String getDescription() {
          return "packages";
        }
      };

  private static JavaClasses classes;

  @BeforeAll
  static void read() {
    classes =
        new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .importPackages("io.orcastrike");
  }

  @Test
  void sawEnoughClasses() {
    assertThat(classes.size()).isGreaterThan(200);
    for (String room :
        List.of(
            "api",
            "core",
            "core.bundle",
            "core.drone",
            "core.internal.verdict",
            "core.leader",
            "core.load",
            "core.metrics",
            "core.protocol",
            "core.recorder",
            "core.transport",
            "report",
            "spi")) {
      assertThat(classes.that(resideInAPackage("io.orcastrike." + room)))
          .as(room)
          .hasSizeGreaterThan(3);
    }
  }

  @Test
  void theApiNeedsTheJdkOnly() {
    classes()
        .that()
        .resideInAPackage("io.orcastrike.api..")
        .should()
        .onlyDependOnClassesThat()
        .resideInAnyPackage("java..", "org.jspecify..", "io.orcastrike.api..")
        .check(classes);
  }

  @Test
  void coreNeedsFewLibraries() {
    noClasses()
        .should()
        .dependOnClassesThat(
            resideInAnyPackage(
                    "java..",
                    "com.sun.management..",
                    "javax.tools..",
                    "org.jspecify..",
                    "org.slf4j..",
                    "com.fasterxml.jackson..",
                    "org.HdrHistogram..",
                    OURS)
                .negate()
                .and(isNoPrimitive()))
        .check(classes);
  }

  private static DescribedPredicate<JavaClass> isNoPrimitive() {
    return DescribedPredicate.describe(
        "no primitive", type -> !type.isPrimitive() && !type.getBaseComponentType().isPrimitive());
  }

  @Test
  void leaderAndDroneDoNotKnowEachOther() {
    String leader = "io.orcastrike.core.leader..";
    String drone = "io.orcastrike.core.drone..";
    noClasses()
        .that()
        .resideInAPackage(leader)
        .should()
        .dependOnClassesThat()
        .resideInAPackage(drone)
        .check(classes);
    noClasses()
        .that()
        .resideInAPackage(drone)
        .should()
        .dependOnClassesThat()
        .resideInAPackage(leader)
        .check(classes);
  }

  @Test
  void metricsKnowNothingOfThresholdsOrVerdicts() {
    noClasses()
        .that()
        .resideInAPackage("io.orcastrike.core.metrics..")
        .should()
        .dependOnClassesThat(
            resideInAPackage("io.orcastrike.core.internal.verdict..")
                .or(
                    nameMatching(
                        "io\\.orcastrike\\.(api|report)\\.(Threshold|ThresholdResult|Metric|Verdict)(\\$.*)?")))
        .check(classes);
  }

  @Test
  void theProtocolIsPure() {
    noClasses()
        .that()
        .resideInAPackage("io.orcastrike.core.protocol..")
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
        .check(classes);
  }

  @Test
  void jacksonIsInTheCodecAndInTheReaderOfRowsOnly() {
    noClasses()
        .that()
        .haveNameNotMatching(
            "io\\.orcastrike\\.core\\.(protocol\\.Codec|load\\.FeederFiles)(\\$.*)?")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("com.fasterxml..")
        .check(classes);
  }

  @Test
  void hdrHistogramIsBehindOurOwnTypeOnly() {
    noClasses()
        .that()
        .haveNameNotMatching("io\\.orcastrike\\.report\\.Distribution(Builder|Codec)?")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("org.HdrHistogram..")
        .check(classes);
    for (String name : List.of("Distribution", "DistributionBuilder")) {
      JavaClass type = classes.get("io.orcastrike.report." + name);
      assertThat(type.getMethods())
          .filteredOn(method -> method.getModifiers().contains(JavaModifier.PUBLIC))
          .noneMatch(
              method ->
                  method.getAllInvolvedRawTypes().stream()
                      .anyMatch(raw -> raw.getPackageName().equals("org.HdrHistogram")));
    }
  }

  @Test
  void nothingPrintsExitsReadsTheEnvironmentOrLooksForServices() {
    noClasses()
        .should()
        .accessField(System.class, "out")
        .orShould()
        .accessField(System.class, "err")
        .orShould()
        .callMethod(System.class, "exit", int.class)
        .orShould()
        .callMethodWhere(
            target(owner(nameMatching("java\\.lang\\.Runtime"))).and(named("exit|halt")))
        .orShould()
        .callMethodWhere(target(owner(nameMatching("java\\.lang\\.System"))).and(named("getenv")))
        .orShould()
        .callMethodWhere(
            target(owner(nameMatching("java\\.lang\\.Throwable.*"))).and(named("printStackTrace")))
        .orShould()
        .dependOnClassesThat()
        .haveFullyQualifiedName("java.util.ServiceLoader")
        .check(classes);
  }

  @Test
  void timeComesFromTheClock() {
    noClasses()
        .that()
        .haveNameNotMatching("io\\.orcastrike\\.spi\\.SystemClock")
        .and()
        .haveNameNotMatching(TIMED_BY_THE_SYSTEM)
        .should()
        .callMethodWhere(
            target(owner(nameMatching("java\\.lang\\.System")))
                .and(named("nanoTime|currentTimeMillis")))
        .orShould()
        .callMethodWhere(target(owner(resideInAPackage("java.time.."))).and(named("now")))
        .orShould()
        .callMethodWhere(
            target(owner(nameMatching("java\\.lang\\.Thread|java\\.util\\.concurrent\\.TimeUnit")))
                .and(named("sleep")))
        .orShould()
        .callConstructor(java.util.Date.class)
        .check(classes);
  }

  @Test
  void packagesHaveNoCycles() {
    slices().assignedFrom(ROOMS).should().beFreeOfCycles().check(classes);
  }

  @Test
  void whatExtensionsSeeKnowsNothingOfCore() {
    noClasses()
        .that()
        .resideInAnyPackage("io.orcastrike.api..", "io.orcastrike.report..", "io.orcastrike.spi..")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("io.orcastrike.core..")
        .check(classes);
  }

  @Test
  void namesSayWhatThingsAre() {
    noClasses()
        .should()
        .haveSimpleNameContaining("Manager")
        .orShould()
        .haveSimpleNameContaining("Helper")
        .orShould()
        .haveSimpleNameContaining("Util")
        .orShould()
        .haveSimpleNameEndingWith("Impl")
        .orShould()
        .haveNameMatching(".*\\.[^.]*(Agent|Worker|Master|Slave|VirtualUser|Tps)[^.]*")
        .check(classes);
  }

  private static DescribedPredicate<JavaCall<?>> named(String names) {
    return DescribedPredicate.describe(
        "named " + names, call -> call.getTarget().getName().matches(names));
  }
}
