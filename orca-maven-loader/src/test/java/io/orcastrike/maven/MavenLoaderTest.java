package io.orcastrike.maven;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.api.LoadTest;
import io.orcastrike.result.LockedFile;
import io.orcastrike.spi.LoadedBundle;
import io.orcastrike.spi.TestBundle;
import io.orcastrike.spi.TestNotFoundException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class MavenLoaderTest {
  @TempDir Path folder;
  private RepositoryFolder repository;
  private Machine machine;

  @BeforeEach
  void set() throws IOException {
    repository = new RepositoryFolder(folder.resolve("repository"));
    machine = Machine.in(folder.resolve("machine"));
  }

  private MavenLoader.Builder loader() {
    return machine.loader().repository("acme", repository.url());
  }

  private static Artifact shop() {
    return Artifact.test("com.acme:shop:1.2", "com.acme.ShopTest");
  }

  @Test
  void resolvesTestAndDependenciesInClassPathOrder() throws Exception {
    repository
        .deploy(shop().needing("org.lib:a:1").needing("org.lib:b:1", "<scope>runtime</scope>"))
        .deploy(Artifact.of("org.lib:a:1").needing("org.lib:c:3"))
        .deploy(Artifact.of("org.lib:b:1"))
        .deploy(Artifact.of("org.lib:c:3"));

    TestBundle found = loader().build().find("com.acme:shop:1.2");

    assertThat(found.address()).isEqualTo("com.acme:shop:1.2");
    assertThat(found.lock())
        .containsExactly(
            locked("com.acme:shop:1.2"),
            locked("org.lib:a:1"),
            locked("org.lib:c:3"),
            locked("org.lib:b:1"));
    try (LoadedBundle loaded = found.open()) {
      assertThat(loaded.test()).isInstanceOf(LoadTest.class);
      assertThat(loaded.test().getClass().getName()).isEqualTo("com.acme.ShopTest");
      assertThat(loaded.test().getClass().getClassLoader()).isEqualTo(loaded.classLoader());
    }
  }

  private LockedFile locked(String coordinates) throws Exception {
    byte[] content = Files.readAllBytes(repository.file(coordinates, ".jar"));
    byte[] sha256 = MessageDigest.getInstance("SHA-256").digest(content);
    return new LockedFile(coordinates, HexFormat.of().formatHex(sha256));
  }

  @Test
  void loadsLibraryFromLocalRepository() throws Exception {
    repository
        .deploy(shop().needing("org.lib:a:1"))
        .deploy(
            Artifact.of("org.lib:a:1")
                .withSource("org/lib/A.java", "package org.lib; public class A {}"));

    try (LoadedBundle loaded = loader().build().load("com.acme:shop:1.2")) {
      Class<?> library = loaded.classLoader().loadClass("org.lib.A");
      assertThat(library.getProtectionDomain().getCodeSource().getLocation())
          .isEqualTo(machine.localRepository().file("org.lib:a:1", ".jar").toUri().toURL());
    }
  }

  @Test
  void excludesNonRuntimeAndHostDependencies() throws Exception {
    repository
        .deploy(
            shop()
                .needing("org.lib:a:1")
                .needing("org.lib:provided:1", "<scope>provided</scope>")
                .needing("org.lib:testing:1", "<scope>test</scope>")
                .needing("org.lib:optional:1", "<optional>true</optional>")
                .needing("io.orcastrike:orca-api:0.9-SNAPSHOT")
                .needing("io.orcastrike:orca-grpc:0.9-SNAPSHOT")
                .needing("io.orcastrike:orca-http:0.9-SNAPSHOT")
                .needing("io.orcastrike:orca-http2:0.9-SNAPSHOT")
                .needing("io.orcastrike:orca-native-tls:0.9-SNAPSHOT")
                .needing("io.orcastrike:orca-websocket:0.9-SNAPSHOT")
                .needing("org.slf4j:slf4j-api:9.9"))
        .deploy(
            Artifact.of("org.lib:a:1")
                .needing("org.lib:optional:1", "<optional>true</optional>")
                .needing("org.lib:testing:1", "<scope>test</scope>")
                .needing("org.slf4j:slf4j-api:9.9"));

    assertThat(loader().build().find("com.acme:shop:1.2").lock())
        .extracting(LockedFile::name)
        .containsExactly("com.acme:shop:1.2", "org.lib:a:1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"0.9", "0.9-SNAPSHOT"})
  void suppliesOrcaBomInTheImportedVersion(String version) throws Exception {
    repository
        .deploy(
            shop()
                .importing("io.orcastrike:orca-bom:" + version)
                .needing("io.orcastrike:orca-api")
                .needing("io.orcastrike:orca-probes"))
        .deploy(Artifact.of("io.orcastrike:orca-probes:" + version));

    assertThat(loader().snapshots(true).build().find("com.acme:shop:1.2").lock())
        .extracting(LockedFile::name)
        .containsExactly("com.acme:shop:1.2", "io.orcastrike:orca-probes:" + version);
  }

  static Stream<Artifact> testsForNewerOrca() {
    return Stream.of(
        shop().needing("io.orcastrike:orca-api:1.10.0"),
        shop().needing("io.orcastrike:orca-api:1.10.0", "<scope>provided</scope>"),
        shop().importing("io.orcastrike:orca-bom:1.10.0").needing("io.orcastrike:orca-http"),
        shop().needing("com.acme:journeys:1"),
        shop().needing("com.acme:steps:1"));
  }

  @ParameterizedTest
  @MethodSource("testsForNewerOrca")
  void refusesTestThatDependsOnNewerOrca(Artifact test) throws Exception {
    repository
        .deploy(test)
        .deploy(Artifact.of("com.acme:journeys:1").needing("io.orcastrike:orca-grpc:1.10.0"))
        .deploy(
            Artifact.of("com.acme:steps:1")
                .needing("io.orcastrike:orca-api:1.10.0", "<scope>provided</scope>"));

    assertThatThrownBy(() -> loader().build().find("com.acme:shop:1.2"))
        .isInstanceOf(TestNotFoundException.class)
        .hasMessageStartingWith("the test was built for Orca 1.10.0, but this is Orca 1.9.0")
        .hasMessageContaining("where: com.acme:shop:1.2");
  }

  @Test
  void acceptsNewerOrcaThatOnlyUnitTestsUse() throws Exception {
    String newer = "io.orcastrike:orca-api:1.10.0";
    repository
        .deploy(shop().needing("org.lib:a:1").needing(newer, "<scope>test</scope>"))
        .deploy(Artifact.of("org.lib:a:1").needing(newer, "<scope>test</scope>"));

    assertThat(loader().build().find("com.acme:shop:1.2").lock())
        .extracting(LockedFile::name)
        .containsExactly("com.acme:shop:1.2", "org.lib:a:1");
  }

  @Test
  void appliesDependencyManagementOfTestPom() throws Exception {
    repository
        .deploy(shop().needing("org.lib:a:1").managing("org.lib:c:4"))
        .deploy(Artifact.of("org.lib:a:1").needing("org.lib:c:3"))
        .deploy(Artifact.of("org.lib:c:4"));

    assertThat(loader().build().find("com.acme:shop:1.2").lock())
        .extracting(LockedFile::name)
        .containsExactly("com.acme:shop:1.2", "org.lib:a:1", "org.lib:c:4");
  }

  @Test
  void includesClassInAddressWhenGiven() throws Exception {
    repository.deploy(shop().withTest("com.acme.OtherTest", ""));
    MavenLoader loader = loader().build();

    TestBundle found = loader.find("com.acme:shop:1.2#com.acme.OtherTest");

    assertThat(found.address()).isEqualTo("com.acme:shop:1.2:com.acme.OtherTest");
    try (LoadedBundle loaded = loader.load(found.address())) {
      assertThat(loaded.test().getClass().getSimpleName()).isEqualTo("OtherTest");
    }
    assertThatThrownBy(() -> loader.load("com.acme:shop:1.2"))
        .isInstanceOf(TestNotFoundException.class)
        .hasMessageContaining("found 2 load tests; specify which one to run")
        .hasMessageEndingWith("try: com.acme:shop:1.2#com.acme.OtherTest");
    assertThatThrownBy(() -> loader.load("com.acme:shop:1.2#Typo"))
        .hasMessageContaining("where: com.acme:shop:1.2#Typo")
        .hasMessageEndingWith("try: com.acme:shop:1.2#com.acme.OtherTest");
    assertThat(loader.find("com.acme:shop:1.2").tests())
        .containsExactly(
            "com.acme:shop:1.2#com.acme.OtherTest", "com.acme:shop:1.2#com.acme.ShopTest");
  }

  @Test
  void reportsJarWithoutTest() throws Exception {
    repository.deploy(
        Artifact.of("com.acme:shop:1.2")
            .withSource("com/acme/A.java", "package com.acme; class A {}"));

    assertThatThrownBy(() -> loader().build().load("com.acme:shop:1.2"))
        .isInstanceOf(TestNotFoundException.class)
        .hasMessageContaining("its only class is not a load test");
  }

  @Test
  void ignoresRepositoriesDeclaredInPom() throws Exception {
    RepositoryFolder elsewhere = new RepositoryFolder(folder.resolve("elsewhere"));
    elsewhere.deploy(Artifact.of("org.lib:b:1"));
    String element =
        "<repositories><repository><id>elsewhere</id><url>%s</url></repository></repositories>"
            .formatted(elsewhere.url());
    repository
        .deploy(shop().needing("org.lib:a:1").withPom(element))
        .deploy(Artifact.of("org.lib:a:1").needing("org.lib:b:1").withPom(element));

    assertThatThrownBy(() -> loader().build().find("com.acme:shop:1.2"))
        .isInstanceOf(TestNotFoundException.class)
        .hasMessageContaining("com.acme:shop:1.2 -> org.lib:a:1 -> org.lib:b:1")
        .hasMessageNotContaining("elsewhere");
  }

  @Test
  void prefersConfiguredRepositoriesToCentral() throws Exception {
    new RepositoryFolder(machine.folder().resolve("central"))
        .deploy(shop().withTest("com.acme.Impostor", ""));
    repository.deploy(shop());

    try (LoadedBundle loaded = loader().build().load("com.acme:shop:1.2")) {
      assertThat(loaded.test().getClass().getSimpleName()).isEqualTo("ShopTest");
    }
  }

  @Test
  void resolvesCachedArtifactOffline() throws Exception {
    repository.deploy(shop().needing("org.lib:a:1")).deploy(Artifact.of("org.lib:a:1"));
    List<LockedFile> online = loader().build().find("com.acme:shop:1.2").lock();

    assertThat(loader().offline(true).build().find("com.acme:shop:1.2").lock()).isEqualTo(online);
  }

  @Test
  void resolvesWhatMavenDownloadedOffline() throws Exception {
    machine.localRepository().deploy(shop());
    Path pom = machine.localRepository().file("com.acme:shop:1.2", ".pom");
    Files.writeString( // as Maven 3.10.3 records a download from Central
        pom.resolveSibling("_remote.repositories"),
        """
        shop-1.2.jar>central-8fac3ebd6edbaca3c794783fa38088af0aa128e7=
        shop-1.2.pom>central-8fac3ebd6edbaca3c794783fa38088af0aa128e7=
        """);
    Path defaults = Files.writeString(folder.resolve("defaults.xml"), "<settings/>");
    MavenLoader.Builder offline =
        machine
            .loader()
            .settings(defaults)
            .localRepository(machine.localRepository().root())
            .offline(true);

    assertThat(offline.build().find("com.acme:shop:1.2").lock()).hasSize(1);
  }

  /** So a local repository that has every file may be read-only. */
  @Test
  void writesNothingIfEveryFileIsCached() throws Exception {
    repository.deploy(shop());
    loader().build().find("com.acme:shop:1.2");
    Path local = machine.localRepository().root();
    try (Stream<Path> files = Files.walk(local)) {
      for (Path each : files.toList()) {
        Files.setLastModifiedTime(each, FileTime.fromMillis(0));
      }
    }

    assertThat(loader().build().find("com.acme:shop:1.2").lock()).hasSize(1);

    try (Stream<Path> files = Files.walk(local)) {
      assertThat(files).allMatch(each -> each.toFile().lastModified() == 0);
    }
  }

  @Test
  void resolvesLocallyInstalledArtifact() throws Exception {
    machine
        .localRepository()
        .deploy(shop())
        .deploy(Artifact.test("com.acme:shop:2-SNAPSHOT", "com.acme.ShopTest"));

    assertThat(loader().build().find("com.acme:shop:1.2").lock()).hasSize(1);
    assertThat(loader().snapshots(true).build().find("com.acme:shop:2-SNAPSHOT").address())
        .isEqualTo("com.acme:shop:2-SNAPSHOT");
  }

  @Test
  void resolvesSameArtifactConcurrently() throws Exception {
    repository.deploy(shop().needing("org.lib:a:1")).deploy(Artifact.of("org.lib:a:1"));
    MavenLoader loader = loader().build();
    Callable<List<LockedFile>> find = () -> loader.find("com.acme:shop:1.2").lock();

    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      List<List<LockedFile>> locks = new ArrayList<>();
      for (Future<List<LockedFile>> each : threads.invokeAll(List.of(find, find, find, find))) {
        locks.add(each.get());
      }
      assertThat(locks).hasSize(4).containsOnly(loader.find("com.acme:shop:1.2").lock());
    }
  }
}
