package io.orcastrike.maven;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.result.LockedFile;
import io.orcastrike.spi.LoadedBundle;
import io.orcastrike.spi.TestBundle;
import io.orcastrike.spi.TestNotFoundException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two builds of a snapshot, and two machines that must load the same one. */
class SnapshotTest {
  private static final String FIRST = "com.acme:shop:1.0-20261122.101112-1";
  private static final String SECOND = "com.acme:shop:1.0-20261122.111213-2";

  @TempDir Path folder;
  private RepositoryFolder repository;
  private Machine leader;
  private Machine drone;

  @BeforeEach
  void set() throws IOException {
    repository = new RepositoryFolder(folder.resolve("repository"));
    leader = Machine.in(folder.resolve("leader"));
    drone = Machine.in(folder.resolve("drone"));
    repository.deploy(
        Artifact.test("com.acme:shop:1.0-SNAPSHOT", "com.acme.First"), "20261122.101112", 1);
  }

  private void deploySecond() throws IOException {
    repository.deploy(
        Artifact.test("com.acme:shop:1.0-SNAPSHOT", "com.acme.Second"), "20261122.111213", 2);
  }

  private MavenLoader on(Machine machine) {
    return machine.loader().repository("acme", repository.url()).snapshots(true).build();
  }

  @Test
  void namesNewestBuildAndItsTime() throws Exception {
    deploySecond();

    PublishedBuild build = on(leader).findBuild("com.acme:shop:1.0-SNAPSHOT#com.acme.Second");

    assertThat(build.coordinates()).hasToString(SECOND + ":com.acme.Second");
    assertThat(build.time()).isEqualTo("2026-11-22T11:12:13Z");
  }

  @Test
  void droneLoadsLeadersBuildDespiteNewerOne() throws Exception {
    TestBundle led = on(leader).find("com.acme:shop:1.0-SNAPSHOT");
    deploySecond();
    on(drone).find("com.acme:shop:1.0-SNAPSHOT"); // it has the newer one, and metadata of it

    TestBundle driven = on(drone).find(led.address());

    assertThat(led.address()).isEqualTo(FIRST);
    assertThat(led.lock())
        .extracting(LockedFile::name)
        .containsExactly("com.acme:shop:1.0-SNAPSHOT");
    assertThat(driven.lock()).isEqualTo(led.lock());
    assertThat(driven.address()).isEqualTo(led.address());
    try (LoadedBundle loaded = driven.open()) {
      assertThat(loaded.test().getClass().getSimpleName()).isEqualTo("First");
    }
  }

  @Test
  void locksInstalledAndDeployedCopiesOfASnapshotAlike() throws Exception {
    Path installed = leader.localRepository().root().resolve("com/acme/shop/1.0-SNAPSHOT");
    Files.createDirectories(installed);
    for (String type : List.of(".jar", ".pom")) {
      Files.copy(
          repository.root().resolve("com/acme/shop/1.0-SNAPSHOT/shop-1.0-20261122.101112-1" + type),
          installed.resolve("shop-1.0-SNAPSHOT" + type));
    }
    TestBundle led = leader.loader().snapshots(true).build().find("com.acme:shop:1.0-SNAPSHOT");

    assertThat(on(drone).find(led.address()).lock()).isEqualTo(led.lock());
  }

  @Test
  void findsNewBuildWhenOldOneIsCached() throws Exception {
    on(leader).find("com.acme:shop:1.0-SNAPSHOT");
    deploySecond();

    assertThat(on(leader).find("com.acme:shop:1.0-SNAPSHOT:com.acme.Second").address())
        .isEqualTo(SECOND + ":com.acme.Second");
  }

  @Test
  void keepsResolvedBuildAfterNewerDownload() throws Exception {
    TestBundle found = on(leader).find("com.acme:shop:1.0-SNAPSHOT");
    deploySecond();
    on(leader).find("com.acme:shop:1.0-SNAPSHOT");

    try (LoadedBundle loaded = found.open()) {
      assertThat(loaded.test().getClass().getSimpleName()).isEqualTo("First");
    }
  }

  @Test
  void lockReflectsNewerDependencyBuild() throws Exception {
    repository
        .deploy(Artifact.of("org.lib:a:1-SNAPSHOT"), "20261122.101112", 1)
        .deploy(
            Artifact.test("com.acme:shop:2", "com.acme.ShopTest").needing("org.lib:a:1-SNAPSHOT"));
    TestBundle led = on(leader).find("com.acme:shop:2");
    repository.deploy(Artifact.test("org.lib:a:1-SNAPSHOT", "org.lib.Added"), "20261122.111213", 2);

    TestBundle driven = on(drone).find(led.address());

    assertThat(led.lock())
        .extracting(LockedFile::name)
        .containsExactly("com.acme:shop:2", "org.lib:a:1-SNAPSHOT");
    assertThat(driven.lock().getFirst()).isEqualTo(led.lock().getFirst());
    assertThat(driven.lock().getLast().sha256()).isNotEqualTo(led.lock().getLast().sha256());
  }

  @Test
  void rejectsSnapshotsByDefault() throws Exception {
    repository.deploy(
        Artifact.test("com.acme:shop:2", "com.acme.ShopTest").needing("org.lib:a:1-SNAPSHOT"));
    repository.deploy(Artifact.of("org.lib:a:1-SNAPSHOT"), "20261122.101112", 1);
    MavenLoader loader = leader.loader().repository("acme", repository.url()).build();

    for (String snapshot : new String[] {"com.acme:shop:1.0-SNAPSHOT", FIRST}) {
      assertThatThrownBy(() -> loader.find(snapshot))
          .isInstanceOf(TestNotFoundException.class)
          .hasMessageContainingAll(
              snapshot + " is a snapshot", "try: allow snapshots (--snapshots)");
    }
    assertThatThrownBy(() -> loader.find("com.acme:shop:2"))
        .isInstanceOf(TestNotFoundException.class)
        .hasMessageContainingAll(
            "com.acme:shop:2 depends on a snapshot",
            "where: com.acme:shop:2 -> org.lib:a:1-SNAPSHOT",
            "try: allow snapshots (--snapshots)");
  }
}
