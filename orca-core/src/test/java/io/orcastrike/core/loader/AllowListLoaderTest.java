package io.orcastrike.core.loader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.spi.TestNotFoundException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AllowListLoaderTest {
  @TempDir Path folder;
  private final List<String> loaded = new ArrayList<>();
  private Path allowed;
  private Path outside;
  private AllowListLoader loader;

  @BeforeEach
  void createFiles() throws IOException {
    allowed = Files.createDirectory(folder.resolve("tests"));
    outside = Files.createFile(folder.resolve("tests-other.jar"));
    loader =
        AllowListLoader.of(
            List.of(allowed),
            test -> {
              loaded.add(test);
              return new ClassPathLoader(() -> _ -> null).find(test);
            });
  }

  @Test
  void loadsFilesInAnAllowedFolder() throws Exception {
    String test = Files.createFile(allowed.resolve("shop.jar")) + "#shop.ShopTest";

    loader.find(test).close();

    assertThat(loaded).containsExactly(test);
  }

  @Test
  void rejectsPathsAndLinksThatLeaveTheFolder() throws IOException {
    Path link = Files.createSymbolicLink(allowed.resolve("link.jar"), outside);

    for (Path path : List.of(outside, allowed.resolve("../tests-other.jar"), link)) {
      assertThatThrownBy(() -> loader.find(path.toString()))
          .isInstanceOf(TestNotFoundException.class)
          .hasMessageEndingWith("tests from " + allowed);
    }
    assertThat(loaded).isEmpty();
  }

  @Test
  void allowsNothingWithoutPaths() {
    assertThatThrownBy(() -> AllowListLoader.of().find(outside.toString()))
        .isInstanceOf(TestNotFoundException.class)
        .hasMessageEndingWith("nothing");
  }
}
