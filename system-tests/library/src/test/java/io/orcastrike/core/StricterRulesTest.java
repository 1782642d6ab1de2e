package io.orcastrike.core;

import static io.orcastrike.api.LoadProfile.iterations;
import static io.orcastrike.api.Metric.errorRate;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.api.InvalidPlanException;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Threshold;
import io.orcastrike.core.internal.folder.PrivateFolder;
import io.orcastrike.core.internal.protocol.JournalFile;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.ThresholdResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A limit that today's rules refuse stands for one that an earlier release accepted. */
@Tag("slow")
class StricterRulesTest {
  private static final double ACCEPTED = 0.625;
  private static final double REFUSED = 1.625;

  @TempDir Path folder;

  private Orca.Builder test() {
    Plan plan =
        Plan.named("shop")
            .load("load", iterations(4))
            .scenario("buy", Script::step)
            .scenario("browse", Script::step)
            .threshold(errorRate().below(ACCEPTED))
            .finalCheck("copies", _ -> Files.copy(journal("live"), folder.resolve("copy")))
            .build();
    return Orca.test(() -> _ -> plan).results(_ -> folder.resolve("live"));
  }

  private Path journal(String run) {
    return PrivateFolder.in(folder.resolve(run)).resolve(JournalFile.NAME);
  }

  @ParameterizedTest
  @CsvSource({"load, false", "buy, false", "load, true"})
  void recoversAJournalThatBreaksARule(String only, boolean replacesThresholds) throws Exception {
    List<Threshold> own = replacesThresholds ? List.of(errorRate().atMost(ACCEPTED)) : List.of();
    RunReport live = test().only(only).thresholds(own).start().await();
    copyWithRefusedLimit();

    RunReport recovered = Orca.recover(folder.resolve("killed")).report();

    assertThat(recovered.measured()).isEqualTo(live.measured());
    assertThat(recovered.thresholds()).map(ThresholdResult::bound).contains(REFUSED);
  }

  @Test
  void refusesThatLimitInANewRun() {
    assertThatThrownBy(() -> test().thresholds(List.of(errorRate().below(REFUSED))).start())
        .isInstanceOf(InvalidPlanException.class);
  }

  private void copyWithRefusedLimit() throws IOException {
    PrivateFolder.makeIn(Files.createDirectory(folder.resolve("killed")));
    try (JournalFile from = JournalFile.open(folder.resolve("copy"));
        JournalFile to = JournalFile.create(journal("killed"))) {
      for (byte[] entry = from.next(); entry != null; entry = from.next()) {
        String text = new String(entry, UTF_8).replace("bound\":" + ACCEPTED, "bound\":" + REFUSED);
        to.append(text.getBytes(UTF_8));
      }
    }
  }
}
