package io.orcastrike.core.internal.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.LoadProfile;
import io.orcastrike.core.internal.metrics.Slices;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.DroneHealth;
import io.orcastrike.result.Fault;
import io.orcastrike.result.Notice;
import io.orcastrike.result.internal.DroneHealthData;
import io.orcastrike.result.internal.FaultData;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.OptionalDouble;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Keeps the sentence of every kind of fault in a file, so that a change shows in a review. */
class FaultWordingTest {
  private static final DroneHealth LIMITED =
      new DroneHealthData(0.6, 0, 0, OptionalDouble.of(0.25));
  private static final Path FILE = Path.of("src/test/resources/faults.txt");

  @Test
  void wordsEveryKindOfFault() throws IOException {
    FaultWording words =
        new FaultWording(
            VerdictRulesTest.measurements(
                ScriptedRun.plan(LoadProfile.users(20).hold(Duration.ofMinutes(1))),
                Slices.second(0)
                    .iterations(8, 0, 9_000)
                    .generator(Distribution.EMPTY, Distribution.EMPTY, LIMITED, false)));
    StringBuilder text = new StringBuilder();
    for (Fault.Kind kind : EnumSet.complementOf(EnumSet.of(Fault.Kind.OTHER))) {
      Notice notice = words.notice(example(kind));
      text.append("%s\n  %s\n".formatted(kind, notice.text()));
      notice.advice().ifPresent(advice -> text.append("  next: ").append(advice).append('\n'));
    }
    if ("write".equals(System.getProperty("golden"))) {
      Files.writeString(FILE, text);
    }

    assertThat(FILE).as("-Dgolden=write writes it anew").hasContent(text.toString());
  }

  private static Fault example(Fault.Kind kind) {
    boolean hasStep =
        Set.of(Fault.Kind.STEP_FAILED, Fault.Kind.SLOWDOWN, Fault.Kind.STALL).contains(kind);
    return FaultData.fault(kind, 9, 15)
        .workload("load")
        .scenario("a")
        .step(hasStep ? "pay" : "")
        .subject(
            switch (kind) {
              case ITERATIONS_FAILED -> "Shop.java:31";
              case CHECK_FAILED, RARE_CHECKS_FAILED -> "has a price";
              case CONNECTIONS_ENDED -> "websocket";
              default -> "north";
            })
        .names(
            switch (kind) {
              case FEW_USERS_FAILED -> List.of("3", "7");
              case DRONE_SHORTAGE -> List.of("FILES");
              default -> List.of("north");
            })
        .share(0.6)
        .time(Duration.ofSeconds(6))
        .earlierTime(Duration.ofMillis(20))
        .since(Duration.ofSeconds(10))
        .cause("connection reset")
        .causeCount(9)
        .part(9)
        .build();
  }
}
