package io.orcastrike.probes.internal.profile;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.result.Profile;
import io.orcastrike.result.Profile.Frame;
import io.orcastrike.result.Profile.Stack;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DumpHistoryTest {
  private final DumpHistory history =
      new DumpHistory("shop", text -> text.replace("hunter2", "***"));

  private static ThreadDump dump(String method, int depth) {
    SampledThread thread =
        new SampledThread(
            Collections.nCopies(depth, new Frame("Shop", method, 1, true)),
            Site.of(List.of(new Frame(method, method, 1, true))),
            List.of(),
            Activity.POOL,
            "waiting for " + method,
            method,
            Optional.empty(),
            null);
    return new ThreadDump(Map.of(thread, 2), false, false, Map.of(), List.of());
  }

  @Test
  void thinsEarlyAndLateDumpsAlikeAndPrunesTheProfile() {
    for (int second = 0; second < 40_000; second++) {
      history.add(second, dump("m" + second, 30));
    }

    Profile profile =
        history.profile(second -> second >= 20_000, second -> second < 20_000, 40_000, List.of());

    assertThat(profile.slowDumps()).isEqualTo(profile.fastDumps()).isBetween(2_000, 5_000);
    assertThat(profile.stacks()).hasSize(200);
    assertThat(profile.stacks().getLast().frames()).isEmpty();
    assertThat(profile.stacks().stream().mapToLong(Stack::slow).sum())
        .isEqualTo(2L * profile.slowDumps());
  }

  @Test
  void masksSecrets() {
    history.add(0, dump("hunter2", 1));
    history.add(1, dump("hunter2", 1));
    history.addPinned(new Site("hunter2", "hunter2"), Duration.ofSeconds(1));

    assertThat(history.of(_ -> true).toString()).contains("***").doesNotContain("hunter2");
    assertThat(history.pinned()).containsOnlyKeys(new Site("***", "***"));
  }

  @Test
  void givesShareOfPausesInTheWholeLoadAndTheLongest() {
    history.add(0, dump("a", 1));
    history.addPause(Duration.ofMillis(40));
    history.addPause(Duration.ofMillis(10));

    Profile profile = history.profile(_ -> false, _ -> true, 10, List.of());

    assertThat(profile.pausedShare()).isEqualTo(0.005);
    assertThat(profile.longestPause()).hasMillis(40);
  }
}
