package io.orcastrike.core.internal.protocol;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.orcastrike.api.Ledger;
import io.orcastrike.api.Metric;
import io.orcastrike.api.Selector;
import io.orcastrike.api.Threshold;
import io.orcastrike.api.Threshold.Comparison;
import io.orcastrike.api.Threshold.Kind;
import io.orcastrike.core.internal.load.EncodedThreshold;
import io.orcastrike.core.internal.load.EncodedThresholdBuilder;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

class EncodedThresholdTest {
  /** The text of a threshold with this name would be ambiguous. */
  private static final String NAME = "step a, step b) < 1";

  private static final List<Metric> METRICS =
      List.of(
          Metric.percentile(99.9).scenario(NAME).step(NAME).includingFailures(),
          Metric.mean().iterations(),
          Metric.max().eachRequest(),
          Metric.errorRate().eachRequest().except(NAME, "chat"),
          Metric.throughput().scenario(NAME),
          Metric.count().step(NAME),
          Metric.errorRate(),
          Metric.slowdown().scenario(NAME),
          Metric.interrupted(),
          Metric.lostConnections().scenario(NAME),
          Metric.redirected(NAME),
          Metric.dropped(),
          Metric.dropped(NAME),
          Metric.failedTime(NAME),
          Metric.stalledTime(NAME),
          Metric.checkRate(NAME),
          Metric.counter(NAME),
          Metric.share(NAME),
          Metric.percentileOf(NAME, 50),
          Metric.meanOf(NAME),
          Metric.maxOf(NAME),
          Metric.targetMax(NAME),
          Metric.targetMean(NAME),
          Metric.perIteration(NAME),
          Metric.recovery(NAME),
          Metric.lost(Ledger.named("orders")),
          Metric.duplicated(Ledger.named("orders")),
          Metric.unexpected(Ledger.named("orders")));

  @Test
  void roundTripsEveryKindInAMessage() throws CodecException {
    assertThat(EnumSet.complementOf(EnumSet.of(Kind.FINAL_CHECK)))
        .hasSameElementsAs(METRICS.stream().map(Metric::kind).toList());
    for (Metric metric : METRICS) {
      Threshold plain =
          metric.compare(
              metric.kind() == Kind.CHECK_RATE ? Comparison.AT_LEAST : Comparison.BELOW, 1.0 / 3);
      Threshold timed = plain.from(ofSeconds(1)).until(ofSeconds(9)).over(ofSeconds(3)).abort();

      assertThat(sent(plain)).isEqualTo(plain);
      assertThat(sent(timed)).isEqualTo(timed);
      assertThat(sent(timed.byCount())).isEqualTo(timed.byCount()).isNotEqualTo(timed);
    }
  }

  @Test
  void rejectsValuesThatDescribeNoThreshold() {
    EncodedThreshold fine = EncodedThreshold.of(Metric.errorRate().below(0.1));
    List<UnaryOperator<EncodedThresholdBuilder>> mistakes =
        List.of(
            each -> each.kind(Kind.FINAL_CHECK),
            each -> each.kind(Kind.LEDGER).subject("orders"),
            each -> each.scope(Selector.Scope.STEP),
            each -> each.kind(Kind.COUNTER),
            each -> each.comparison(Comparison.ABOVE));

    for (UnaryOperator<EncodedThresholdBuilder> mistake : mistakes) {
      assertThatIllegalArgumentException()
          .isThrownBy(mistake.apply(EncodedThresholdBuilder.builder(fine)).build()::decode);
    }
  }

  private static Threshold sent(Threshold threshold) throws CodecException {
    Message message =
        InvitationBuilder.builder()
            .rowsDigest("")
            .test("")
            .overrides(
                new EncodedOverrides(
                    0, Map.of(), 0, 0, 0, 0, 0, List.of(EncodedThreshold.of(threshold)), false))
            .min(1)
            .max(1)
            .build();
    Message read = Codec.decode(Codec.encode(new Envelope(Messages.HEADER, message))).message();
    return ((Message.Invitation) read).overrides().thresholds().getFirst().decode();
  }
}
