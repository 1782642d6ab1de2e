package io.orcastrike.report;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.api.DroneContext;
import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.LoadTest;
import io.orcastrike.api.Metric;
import io.orcastrike.api.Parameters;
import io.orcastrike.api.Plan;
import io.orcastrike.core.Orca;
import io.orcastrike.core.Script;
import io.orcastrike.core.config.JvmWarmUp;
import io.orcastrike.core.internal.folder.PrivateFolder;
import io.orcastrike.core.internal.protocol.Codec;
import io.orcastrike.core.internal.protocol.JournalEntry;
import io.orcastrike.core.internal.protocol.JournalFile;
import io.orcastrike.core.internal.time.FreezeProofClock;
import io.orcastrike.core.loader.ClassPathLoader;
import io.orcastrike.fixtures.OutputOnFailure;
import io.orcastrike.report.file.ResultJson;
import io.orcastrike.result.Launch;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.Verdict;
import io.orcastrike.spi.TestNotFoundException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** A run that left only its journal. */
@Timeout(60)
@Tag("slow")
@ExtendWith(OutputOnFailure.class)
class KilledRunTest {
  @TempDir Path scratch;
  @TempDir Path out;
  private RunReport live;

  /** Copies its journal after the load. It reads one secret in plan, and one in prepare. */
  private final class Shop implements LoadTest {
    private final String scenario;

    Shop(String scenario) {
      this.scenario = scenario;
    }

    @Override
    public Plan plan(Parameters parameters) {
      return Plan.named("shop")
          .target("https://" + parameters.secret("tenant").reveal() + ".example")
          .load("once", LoadProfile.iterations(3))
          .scenario(scenario, Script::step)
          .threshold(Metric.count().atLeast(3))
          .finalCheck("copies", _ -> Files.copy(journal(scratch), scratch.resolve("copy")))
          .build();
    }

    @Override
    public void prepare(DroneContext drone) {
      drone.parameters().secret("key").reveal();
    }
  }

  @BeforeEach
  void runOnce() throws Exception {
    String command = "orca run Shop.java --note hidden-key";
    live =
        builder(new Shop("buy"), scratch)
            .launch(new Launch(Launch.Tool.COMMAND_LINE, command, "", "", ""))
            .start()
            .await();
    assertThat(live.verdict()).as("%s", live.reasons()).isEqualTo(Verdict.PASSED);
  }

  @Test
  void isRecoveredWithoutItsTestOrItsSecrets() throws Exception {
    leave(out, live.info().runId(), true);

    RunReport recovered = Orca.recover(out).report();

    assertThat(recovered.measured()).isEqualTo(live.measured());
    assertThat(recovered.iterationTotals()).isEqualTo(live.iterationTotals());
    assertThat(recovered.info().launch()).isEqualTo(live.info().launch());
    assertThat(recovered.thresholds())
        .extracting(ThresholdResult::expression)
        .containsExactlyElementsOf(
            live.thresholds().stream().map(ThresholdResult::expression).toList());
    assertThat(ResultJson.text(recovered)).doesNotContain("hidden-");
    assertThat(Files.readString(journal(out), ISO_8859_1)).doesNotContain("hidden-");
  }

  @Test
  void journalWithoutAPlanNeedsATestWithTheSameScenarios() throws Exception {
    leave(out, "old", false);

    assertThatThrownBy(Orca.recover(out)::report).isInstanceOf(TestNotFoundException.class);
    assertThatThrownBy(() -> recoverWith(new Shop("sell")))
        .isInstanceOf(TestNotFoundException.class)
        .hasMessageContaining("unknown scenario \"buy\"");
    assertThat(recoverWith(new Shop("buy")).measured()).isEqualTo(live.measured());
  }

  @Test
  void staysReadableHoweverOftenItsFolderIsUsedAgain() throws Exception {
    leave(out, "run-1", true);
    List<String> warnings = new ArrayList<>();

    for (int i = 0; i < 3; i++) {
      ResultFolder.clear(out, warnings::add);
      ResultJson.write(out.resolve(ResultJson.NAME), live);
    }

    Path page = out.resolve(".orca-previous/unfinished-run-1.html");
    assertThat(warnings).singleElement().asString().endsWith(page.toString());
    assertThat(page).content().contains("NOT COMPLETED");
    assertThat(ResultJson.read(page.resolveSibling("unfinished-run-1.json")).report().measured())
        .isEqualTo(live.measured());
    assertThat(out).isDirectoryNotContaining("glob:**/private");
    assertThat(page.getParent()).isDirectoryNotContaining("glob:**/private");
  }

  @Test
  void onlyTheLatestAreKeptOfRunsAndTrials() throws Exception {
    for (int i = 1; i <= 7; i++) {
      leave(i % 2 == 0 ? out : out.resolve("trial-01"), "run-" + i, true);
      ResultFolder.clear(out);
    }

    assertThat(out.resolve(".orca-previous").toFile().list((_, name) -> name.endsWith(".json")))
        .containsExactlyInAnyOrderElementsOf(
            IntStream.rangeClosed(3, 7).mapToObj("unfinished-run-%s.json"::formatted).toList());
    assertThat(out.toFile().list()).containsExactly(".orca-previous");
  }

  @Test
  void isSetAsideByARunThatHasNotClaimedTheFolder() throws Exception {
    leave(out, "run-1", true);
    LoadTest next = _ -> Script.plan(LoadProfile.iterations(1), Script::step);

    builder(next, out).start().await();

    RunReport recovered = Orca.recover(out.resolve(ResultFolder.PREVIOUS)).report();
    assertThat(recovered.measured()).isEqualTo(live.measured());
  }

  @Test
  void staysReadableOnceItHasBeenRecoveredWhereItWasSetAside() throws Exception {
    Path previous = out.resolve(ResultFolder.PREVIOUS);
    leave(previous, "run-1", true);
    Orca.recover(previous).results(ResultFiles.in(previous)).report();
    ResultJson.write(out.resolve(ResultJson.NAME), live);

    ResultFolder.clear(out);

    assertThat(ResultJson.read(previous.resolve("unfinished-run-1.json")).report().measured())
        .isEqualTo(live.measured());
  }

  private static Orca.Builder builder(LoadTest test, Path folder) {
    return Orca.test(() -> test)
        .secrets(KilledRunTest::secret)
        .clock(new FreezeProofClock())
        .jvmWarmUp(JvmWarmUp.NONE)
        .maxLag(Duration.ofHours(1))
        .results(ResultFiles.in(folder));
  }

  private static Optional<String> secret(String name) {
    return Optional.of("hidden-" + name);
  }

  private RunReport recoverWith(LoadTest test) throws Exception {
    return Orca.recover(new ClassPathLoader(() -> test), out)
        .secrets(KilledRunTest::secret)
        .report();
  }

  /** Puts the run's journal into a folder, under another id. */
  private void leave(Path folder, String runId, boolean withPlan) throws Exception {
    PrivateFolder.makeIn(folder);
    try (JournalFile from = JournalFile.open(scratch.resolve("copy"));
        JournalFile to = JournalFile.create(journal(folder))) {
      var first = (JournalEntry.RunStarted) Codec.decodeEntry(from.next());
      to.append(
          Codec.encode(
              new JournalEntry.RunStarted(
                  runId, first.settings(), first.rowCounts(), withPlan ? first.plan() : null)));
      for (byte[] entry = from.next(); entry != null; entry = from.next()) {
        to.append(entry);
      }
    }
  }

  private static Path journal(Path folder) {
    return PrivateFolder.in(folder).resolve(JournalFile.NAME);
  }
}
