package com.example.board;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.boot.test.context.SpringBootTest.WebEnvironment.RANDOM_PORT;

import com.example.board.BoardApplication.Task;
import io.orcastrike.api.LoadTest;
import io.orcastrike.core.Orca;
import io.orcastrike.importer.TestFromRecording;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.web.server.LocalServerPort;

/**
 * Chromium recorded {@code board.har}: log in, create a project and two tasks, rename one, delete
 * the other, log out. Its times, styles and unused HAR fields were removed.
 */
@SpringBootTest(
    webEnvironment = RANDOM_PORT,
    properties = {"spring.security.user.name=ann", "spring.security.user.password={noop}sesame"})
class RecordedVisitTest {
  @LocalServerPort int port;
  @Autowired BoardApplication board;
  @TempDir Path folder;

  @Test
  void eachVisitCreatesChangesAndDeletesItsOwnRows() throws Exception {
    try (URLClassLoader loader = importAndCompile()) {
      Class<? extends LoadTest> type = loader.loadClass("BoardTest").asSubclass(LoadTest.class);
      Orca.test(() -> BeanUtils.instantiateClass(type))
          .parameter("target", "http://localhost:" + port)
          .parameter("rate", 10)
          .parameter("duration", "2s")
          .secrets(_ -> Optional.of("sesame"))
          .results(_ -> folder.resolve("out"))
          .start()
          .await();
    }

    assertThat(board.projects).hasSize(20);
    assertThat(board.tasks.values())
        .containsExactlyInAnyOrderElementsOf(
            board.projects.keySet().stream().map(id -> new Task(id, "Sow beans")).toList());
  }

  private URLClassLoader importAndCompile() throws Exception {
    Path har = Path.of("src/test/resources/board.har");
    TestFromRecording test = TestFromRecording.ofHar(har, "BoardTest", List.of(), false);
    Path source = Files.writeString(folder.resolve("BoardTest.java"), test.source());
    Files.writeString(folder.resolve("BoardTest.csv"), test.users());
    assertThat(
            ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, "-proc:none", source.toString()))
        .as(test.source())
        .isZero();
    return new URLClassLoader(new URL[] {folder.toUri().toURL()}, getClass().getClassLoader());
  }
}
