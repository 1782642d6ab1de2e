package io.orcastrike.result.internal.wording;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Threshold;
import io.orcastrike.result.Fault;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.internal.ThresholdResultData;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Keeps the sentence of every kind of fault in a file, so that a change shows in a review. */
class FaultWordingTest {
  private static final Path FILE = Path.of("src/test/resources/faults.txt");
  private static final Duration TIME = Duration.ofSeconds(6);
  private static final Duration SINCE = Duration.ofSeconds(10);
  private static final Fault.Place PAY = new Fault.Place("a", "pay", false);
  private static final Optional<Fault.Cause> RESET =
      Optional.of(new Fault.Cause(OptionalInt.empty(), "connection reset", OptionalLong.of(9)));
  private static final ThresholdResult SLOW =
      ThresholdResultData.builder(
              Threshold.parse("p95 < 5 ms"),
              ThresholdResult.Origin.PLAN,
              ThresholdResult.State.FAILED)
          .build();

  private static final List<Fault> EXAMPLES =
      List.of(
          new Fault.Stopped("the run was closed"),
          new Fault.EndedByThreshold("p95 < 5 ms"),
          new Fault.EndedWithoutUsers(),
          new Fault.Mistake("Shop.java:31", "no such column"),
          new Fault.RunFailed("the run did not end in time"),
          new Fault.OutOfTime("load", 9, 15),
          new Fault.IterationsEndless("load", 9),
          new Fault.DataMissing(),
          new Fault.DronesLost(List.of("north"), 9, 6, true),
          new Fault.ThresholdNotPassed(SLOW),
          new Fault.DefaultExceeded(SLOW),
          new Fault.ThresholdsOmitted(List.of("p95 < 5 ms")),
          new Fault.NothingMeasured(),
          new Fault.TooManyFailures(9, 15, true, 0.05),
          new Fault.NothingSucceeded(),
          new Fault.StepFailed(PAY, 9, 15, RESET, Optional.of(SINCE)),
          new Fault.IterationsFailed(
              new Fault.Place("a", "", false), "Shop.java:31", 9, 15, RESET, Optional.of(SINCE)),
          new Fault.CheckFailed("has a price", 9, 15),
          new Fault.Slowdown(PAY, Duration.ofMillis(20), TIME, SINCE),
          new Fault.Stall("load", PAY, SINCE, TIME),
          new Fault.Hang("load", PAY, SINCE, true),
          new Fault.RequestsRedirected(
              new Fault.Place("buy", "settings", false), "/user/login", 62, 91),
          new Fault.LoginRefused(new Fault.Place("buy", "settings", false), "/user/login", 62),
          new Fault.ConnectionsLost("a", "websocket", 9, 15, RESET),
          new Fault.ConnectionsEnded("websocket", 9, 15),
          new Fault.RequestsRetried(9, 15),
          new Fault.DuplicateReplies(9),
          new Fault.IterationsInterrupted("load", "a", 9, 15, Fault.Journey.USER, false, false),
          new Fault.UsersWaited(
              "load",
              List.of("pay"),
              Duration.ofSeconds(2),
              Duration.ofSeconds(12),
              Duration.ofSeconds(20)),
          new Fault.SlowInWarmUp("log in", Duration.ofMillis(5_010), Duration.ofMillis(500)),
          new Fault.ArrivalsDropped("load", 9, 15, 9, Optional.empty(), false),
          new Fault.PaceMissed("load", 9, 15, TIME),
          new Fault.UsersLeft("load", 9, 15, "the login failed"),
          new Fault.WorkloadAbandoned(new Fault.UsersLeft("load", 1, 15, "the login failed"), 9),
          new Fault.RowsUsedUp("load", List.of("north")),
          new Fault.RequestsQueued(PAY, 9, 15, TIME),
          new Fault.PoolWait(0.97, Duration.ofMillis(130)),
          new Fault.ScenarioNotRun("load", "a", false),
          new Fault.NoSteps("a"),
          new Fault.UnknownExemption("chta"),
          new Fault.CallsNotRecorded(List.of("", "pay")),
          new Fault.TooManyNames(List.of("/items/7", "/items/8"), 15, 0, 0),
          new Fault.SeveralAddresses("http://shop:8080/metrics"),
          new Fault.FailuresHidden(new Fault.TooManyNames(List.of("/items/7"), 15, 9, 3)),
          new Fault.DronesLate(9, 15, "north", 9),
          new Fault.DroneSuspended(TIME),
          new Fault.DroneFrozen("north", 0.6),
          new Fault.UsersDelayed("load", 0.6),
          new Fault.DroneShortage("north", Fault.Resource.FILES, 9),
          new Fault.DronesTooBusy(),
          new Fault.CpuLimited("north", 0.6, 0.25),
          new Fault.ThreadsHeld("north", false, OptionalDouble.of(0.2), 2),
          new Fault.DroneFailedAlone("north", new Fault.Place("buy", "pay", false), 70, 70, 0, 140),
          new Fault.DroneSlowAlone(
              "north",
              new Fault.Place("buy", "pay", false),
              Duration.ofMillis(152),
              Duration.ofMillis(3)),
          new Fault.MachineBusy(0.97, Optional.empty()),
          new Fault.TargetMachineBusy("jvm", 0.6),
          new Fault.CauseUnknown("nothing stood out in the service while p95 was above 2 s"),
          new Fault.TargetPausedByDumps("jvm", 0.6),
          new Fault.Message(Fault.Topic.PROBE, "the probe cannot connect"));

  @Test
  void hasAnExampleOfEveryKindOfFault() {
    assertThat(EXAMPLES)
        .<Class<?>>map(Fault::getClass)
        .containsExactlyInAnyOrderElementsOf(
            Stream.of(Fault.class.getClasses())
                .filter(type -> type.isRecord() && Fault.class.isAssignableFrom(type))
                .toList());
  }

  @Test
  void wordsEveryKindOfFault() throws IOException {
    StringBuilder text = new StringBuilder();
    for (Fault fault : EXAMPLES) {
      FaultWording.Words words = FaultWording.ALONE.sentence(fault);
      text.append("%s\n  %s\n".formatted(fault.kind(), words.text()));
      words.advice().ifPresent(advice -> text.append("  next: ").append(advice).append('\n'));
    }

    if ("write".equals(System.getProperty("golden"))) {
      Files.writeString(FILE, text);
    }
    assertThat(FILE).as("-Dgolden=write writes it anew").hasContent(text.toString());
  }
}
