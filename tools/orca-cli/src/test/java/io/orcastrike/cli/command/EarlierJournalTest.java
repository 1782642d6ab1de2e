package io.orcastrike.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.cli.TestConsole;
import io.orcastrike.core.config.LossPolicy;
import io.orcastrike.core.internal.folder.PrivateFolder;
import io.orcastrike.core.internal.load.PlanOverrides;
import io.orcastrike.core.internal.loader.BundleLock;
import io.orcastrike.core.internal.protocol.Codec;
import io.orcastrike.core.internal.protocol.JournalEntry;
import io.orcastrike.core.internal.protocol.JournalFile;
import io.orcastrike.core.internal.protocol.RunSettings;
import io.orcastrike.core.internal.protocol.RunSettingsBuilder;
import io.orcastrike.result.Launch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code orca report} on a journal that lacks the plan, and so needs the test. */
class EarlierJournalTest {
  private static final String SOURCE =
      """
      import io.orcastrike.api.*;
      public class Shop implements LoadTest {
        public Plan plan(Parameters p) {
          return Plan.named("shop").load("l", LoadProfile.iterations(1)).scenario("s", it -> {}).build();
        }
      }
      """;
  private static final String INLINE =
      "inline:Shop:1:0000000000000000000000000000000000000000000000000000000000000000";

  @TempDir Path folder;
  private TestConsole console;

  @BeforeEach
  void writeTests() throws IOException {
    console = new TestConsole().in(folder);
    Files.writeString(folder.resolve("Shop.java"), SOURCE);
    Files.writeString(Files.createDirectory(folder.resolve("run")).resolve("Shop.java"), SOURCE);
  }

  @Test
  void usesTheUsersTestAndSaysThatItHasChanged() throws IOException {
    leaveJournal("Shop.java");
    Files.writeString(folder.resolve("Shop.java"), SOURCE + "// a comment");

    assertThat(console.run("report", "run")).as(console.err()).isZero();

    assertThat(folder.resolve("run/result.json")).content().contains("the test has changed");
  }

  @ParameterizedTest
  @ValueSource(strings = {INLINE, "run/Shop.java", "run/../run/Shop.java#Shop", ".", "a.b:shop:1"})
  void runsNoCodeThatTheFolderSupplies(String test) throws IOException {
    leaveJournal(test);

    assertThat(console.run("report", "run")).isEqualTo(2);

    assertThat(console.err()).contains("orca report --run-test run");
    assertThat(folder.resolve("run/private/journal")).exists();
  }

  @Test
  void runsTheFoldersCodeIfAsked() throws IOException {
    leaveJournal("run/Shop.java");

    assertThat(console.run("report", "--run-test", "run")).as(console.err()).isZero();

    assertThat(folder.resolve("run/result.json")).content().doesNotContain("has changed");
  }

  private void leaveJournal(String test) throws IOException {
    RunSettings settings =
        RunSettingsBuilder.builder()
            .test(test)
            .lock(List.of(BundleLock.entryOf(folder.resolve("Shop.java"))))
            .overrides(new PlanOverrides(7, 1, Optional.empty()))
            .launch(Launch.by(Launch.Tool.JUNIT))
            .note("")
            .traceUrl("")
            .maxLag(Duration.ZERO)
            .losses(LossPolicy.STOP)
            .min(1)
            .max(1)
            .build();
    Path file = PrivateFolder.makeIn(folder.resolve("run")).resolve(JournalFile.NAME);
    try (JournalFile journal = JournalFile.create(file)) {
      journal.append(Codec.encode(new JournalEntry.RunStarted("r", settings, Map.of(), null)));
    }
  }
}
