package io.orcastrike.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.report.compare.Conclusion;
import io.orcastrike.report.compare.SimulatedRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Where the modules of a build keep their runs. */
class BaselineModulesTest {
  @TempDir Path root;
  private int day;

  @BeforeEach
  void writeBuilds() throws IOException {
    write(
        "maven/pom.xml",
        "<module>pay</module><module> services/cart/pom.xml </module><module>history</module>");
    write("maven/pay/pom.xml", "<subproject>api</subproject>");
    for (String module : new String[] {"pay/api", "services/cart", "history", "unlisted"}) {
      write("maven/" + module + "/pom.xml", "");
    }
    write("gradle/settings.gradle.kts", "");
    write("gradle/services/pay/build.gradle.kts", "");
    write("gradle/included/settings.gradle", "");
    write("gradle/maven/pom.xml", "");
    write("plain/Shop.java", "");
  }

  @ParameterizedTest
  @CsvSource({
    "maven, baseline, maven/baseline",
    "maven/pay, baseline, maven/baseline/modules/pay",
    "maven/pay/api, ci/kept, maven/ci/kept/modules/pay/api",
    "maven/services/cart, baseline, maven/baseline/modules/services/cart",
    "maven/history, baseline, maven/baseline/modules/history",
    "maven/unlisted, baseline, maven/unlisted/baseline",
    "maven/pay, ../baseline, maven/baseline/modules/pay",
    "maven/pay, /cache, cache/modules/pay",
    "maven/pay, /maven/pay/own, maven/pay/own",
    "gradle, baseline, gradle/baseline",
    "gradle/services/pay, baseline, gradle/baseline/modules/services/pay",
    "gradle/included, baseline, gradle/included/baseline",
    "gradle/maven, baseline, gradle/maven/baseline",
    "plain, baseline, plain/baseline"
  })
  void storesRunsIn(String module, String named, String expected) {
    check(module, named, 1);

    assertThat(root.resolve(expected)).isDirectoryContaining("glob:**/shop--*.json");
  }

  @ParameterizedTest
  @ValueSource(strings = {"baseline", "/maven/baseline"})
  void keepsModulesWithTheSamePlanApart(String named) {
    check("maven/history", named, 1);
    assertThat(check("maven/pay", named, 5).comparison()).isEmpty();

    assertThat(check("maven/pay", named, 5).exitCode()).isZero();
    assertThat(check("maven/history", named, 5).exitCode()).isEqualTo(99);
  }

  @ParameterizedTest
  @CsvSource({"baseline, maven/pay/baseline", "../baseline, maven/baseline", "/cache, cache"})
  void continuesRunsThatAreNotInASubfolder(String named, String stored) {
    Baseline.in(root.resolve(stored)).check(run(1).report());

    assertThat(check("maven/pay", named, 5).exitCode()).isEqualTo(99);
  }

  @Test
  void keepsAModuleApartFromTheTopProject() {
    check("gradle", "baseline", 1);

    assertThat(check("gradle/services/pay", "baseline", 5).comparison()).isEmpty();
  }

  private Conclusion check(String module, String named, double slower) {
    Path folder = named.startsWith("/") ? root.resolve(named.substring(1)) : Path.of(named);
    return Baseline.in(folder).ofModule(root.resolve(module)).check(run(slower).report());
  }

  private SimulatedRun run(double slower) {
    day++;
    return new SimulatedRun(day).day(day).lasting(20, 2).slower(slower);
  }

  private void write(String file, String text) throws IOException {
    Files.createDirectories(root.resolve(file).getParent());
    Files.writeString(root.resolve(file), text);
  }
}
