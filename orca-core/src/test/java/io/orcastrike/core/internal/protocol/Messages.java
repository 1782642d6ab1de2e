package io.orcastrike.core.internal.protocol;

import io.orcastrike.api.Metric;
import io.orcastrike.api.Threshold;
import io.orcastrike.core.config.DroneInfo;
import io.orcastrike.core.config.LossPolicy;
import io.orcastrike.core.internal.load.DisruptionEvent;
import io.orcastrike.core.internal.load.EncodedThreshold;
import io.orcastrike.core.internal.load.PlanOverrides;
import io.orcastrike.core.internal.load.SteadyLoad;
import io.orcastrike.core.internal.metrics.MetricsSnapshot;
import io.orcastrike.core.internal.probe.ProbeBatch;
import io.orcastrike.core.internal.protocol.Message.Membership;
import io.orcastrike.core.internal.protocol.Message.Order;
import io.orcastrike.core.internal.protocol.Message.Phase;
import io.orcastrike.result.DisruptionResult;
import io.orcastrike.result.Launch;
import io.orcastrike.result.LockedFile;
import io.orcastrike.result.TargetMetric;
import io.orcastrike.result.internal.Setting;
import io.orcastrike.result.internal.SettingValues;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Messages of all types. */
final class Messages {
  static final Header HEADER = new Header(Header.VERSION, "run", "leader", "me", 7, -9);

  private static final String HOSTILE = "\u0000\"\\\u20ac\ud83d\ude00</script>";

  private Messages() {}

  /** At least one entry of each type, with all that it may hold. */
  static List<JournalEntry> entries() {
    MetricsSnapshot full = Slices.full();
    return List.of(
        new JournalEntry.RunStarted(
            "run",
            RunSettingsBuilder.builder()
                .launch(
                    new Launch(
                        Launch.Tool.COMMAND_LINE,
                        "orca run shop.jar",
                        "orca find shop.jar",
                        "orca check shop.jar",
                        "out"))
                .test(HOSTILE)
                .lock(List.of(new LockedFile("a.jar", "ab".repeat(32))))
                .parameters(Map.of("a", HOSTILE))
                .overrides(
                    new PlanOverrides(
                        Long.MIN_VALUE,
                        SettingValues.USUAL
                            .with(Setting.SCALE, 0.5)
                            .with(Setting.ONLY, List.of("buy")),
                        Optional.of(Duration.ofMinutes(1)),
                        Optional.of(
                            new SteadyLoad(1 / 3.0, Duration.ofSeconds(5), Duration.ofSeconds(30))),
                        List.of(Threshold.parse("p95(step pay) < 800 ms")),
                        false))
                .tags(Map.of("url", HOSTILE))
                .note(HOSTILE)
                .traceUrl(HOSTILE)
                .maxLag(Duration.ofNanos(5))
                .losses(LossPolicy.carryOn(0.5))
                .min(1)
                .max(1_000)
                .build(),
            Map.of(HOSTILE, 100_000),
            EncodedPlan.of(EncodedPlanTest.plan(), _ -> 7, _ -> false)),
        new JournalEntry.LoggedMessage(new Envelope(HEADER, all().getLast())),
        new JournalEntry.Disrupted(
            new DisruptionEvent(
                HOSTILE, DisruptionResult.State.THREW, Duration.ofMillis(2_400), HOSTILE)),
        new JournalEntry.Probed(
            new ProbeBatch(
                List.of(
                    new ProbeBatch.Definition(
                        0,
                        new TargetMetric(HOSTILE, HOSTILE, TargetMetric.Kind.WAITING, HOSTILE),
                        true)),
                List.of(new ProbeBatch.Sample(0, 7, 8, 1.5, 0.5, 3)),
                List.of(new ProbeBatch.Increase(HOSTILE, HOSTILE, -0.5, 0.5, 9)))),
        new JournalEntry.DroneMetrics(new TeamMember("a", HOSTILE, "1.2"), 1, 9, full, true),
        new JournalEntry.SwarmMetrics(Slices.interval(full), 3, 1));
  }

  /** At least one message of each type, with all that it may hold. */
  static List<Message> all() {
    MetricsSnapshot full = Slices.full();
    RunSummary run = new RunSummary("run", HOSTILE, HOSTILE, 3, 4);
    return List.of(
        InvitationBuilder.builder()
            .test(HOSTILE)
            .lock(List.of(new LockedFile("a.jar", "ab".repeat(32))))
            .parameters(Map.of("a\u0000\u20ac", HOSTILE, "", ""))
            .values(Map.of("url", "http://localhost"))
            .rowCounts(Map.of("shoppers", 100_000))
            .rowsDigest("cd".repeat(32))
            .attachments(List.of("cd".repeat(32)))
            .overrides(
                new EncodedOverrides(
                    Long.MIN_VALUE,
                    SettingValues.USUAL
                        .with(Setting.SCALE, 1e-300)
                        .with(Setting.PAUSE_SCALE, 0.25)
                        .given(),
                    60_000,
                    1e-300,
                    5_000,
                    100_000,
                    30_000,
                    List.of(
                        EncodedThreshold.of(
                            Metric.p95()
                                .step(HOSTILE)
                                .below(Duration.ofMillis(800))
                                .until(Duration.ofMinutes(9)))),
                    false))
            .min(1)
            .max(1_000)
            .nonce(Long.MAX_VALUE)
            .build(),
        new Message.Acknowledgement(Membership.REFUSED, HOSTILE, 1, 2, 3),
        new Message.Acknowledgement(Membership.WELCOME, "", 1, -2, 1),
        new Message.Start(999, 1_000, Long.MAX_VALUE),
        new Message.Lost(new Loss(999, 2)),
        new Message.TeamFormed(
            List.of(new TeamMember("a", "name", "1.2"), new TeamMember("b", "name", "1.2")),
            Long.MAX_VALUE),
        new Message.LeaderHeartbeat(Order.ABORT, HOSTILE, 5L, Map.of()),
        new Message.LeaderHeartbeat(Order.RUN, "", null, Map.of()),
        new Message.Join(HOSTILE, "1.2", List.of("0123", "4567"), List.of("rate")),
        new Message.RollCall("1.2", run),
        new Message.RollCall("1.2", null),
        new Message.Runs(run, List.of(run)),
        new Message.Runs(null, List.of()),
        new Message.Status(HOSTILE, "1.0", DroneInfo.State.RUNNING, "run", HOSTILE, 1, 2, true, -3),
        new Message.Offer(
            -3, "shop.jar", new Demand(true, 2.5, 3, 4, false, List.of("shop.example:443"))),
        new Message.Reserve(true),
        new Message.Preparing(),
        new Message.Fetch("cd".repeat(32), 7, Long.MAX_VALUE, 8),
        new Message.Piece("cd".repeat(32), 9, 7, ByteBuffer.wrap(new byte[] {0, -1})),
        new Message.Refuse("north", HOSTILE, RefusalKind.PREPARE_FAILED),
        new Message.Refuse("north", HOSTILE, RefusalKind.OVER_LIMITS),
        new Message.Confirm(Long.MIN_VALUE),
        new Message.DroneHeartbeat(Phase.STOPPED, 1, 32, 0, List.of()),
        new Message.Batch(3, 1, full, true, null),
        new Message.Batch(4, 1, null, false, Slices.last(Slices.sums(full))));
  }
}
