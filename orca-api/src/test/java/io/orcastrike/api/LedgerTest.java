package io.orcastrike.api;

import static io.orcastrike.api.Metric.duplicated;
import static io.orcastrike.api.Metric.lost;
import static io.orcastrike.api.Metric.unexpected;
import static io.orcastrike.api.Plans.FINE;
import static io.orcastrike.api.Plans.mistakes;
import static java.time.Duration.ZERO;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Ledgers and final checks in plans and thresholds. */
class LedgerTest {
  private static final Ledger ORDERS = Ledger.named("orders");
  private static final Ledger.Reader NOTHING = (_, _) -> {};

  @Test
  void keepsUpTo26LedgersInOrder() {
    Plan.Builder plan = Plans.with(FINE);
    for (char name = 'z'; name >= 'a'; name--) {
      plan.verify(Ledger.named("" + name), ofDays(30), NOTHING);
    }

    assertThat(plan.build().ledgers()).hasSize(26).startsWith("z", "y").endsWith("a");
    assertThat(mistakes(plan.verify(ORDERS, ZERO, NOTHING)))
        .containsExactly("number of ledgers must be <= 26, was 27");
  }

  @Test
  void rejectsBadNamesAndDeadlines() {
    Plan.Builder plan =
        Plans.with(FINE)
            .verify(ORDERS, ofSeconds(-1), NOTHING)
            .verify(ORDERS.allowingDuplicates(), ZERO, NOTHING)
            .verify(Ledger.named(" "), ZERO, NOTHING)
            .finalCheck("orders", _ -> {})
            .finalCheck("orders", _ -> {})
            .finalCheck("", _ -> {});

    assertThat(mistakes(plan))
        .containsExactly(
            "deadline must be between 0 s and 30 days, was -1 s (ledger \"orders\")",
            "duplicate ledger name \"orders\"",
            "ledger name must not be blank, was \" \"",
            "duplicate final check name \"orders\"",
            "final check name must not be blank, was \"\"");
  }

  @Test
  void rejectsANegativeSettlingTime() {
    assertThat(mistakes(Plans.with(FINE).verify(ORDERS.settlingFor(ofSeconds(-1)), ZERO, NOTHING)))
        .containsExactly(
            "settling time must be between 0 s and 30 days, was -1 s (ledger \"orders\")");
  }

  @Test
  void combinesSettingsInAnyOrder() {
    assertThat(
            List.of(
                ORDERS.usingUuids().settlingFor(ofSeconds(5)).allowingDuplicates(),
                ORDERS.allowingDuplicates().settlingFor(ofSeconds(5)).usingUuids()))
        .containsOnly(new Ledger("orders", true, true, ofSeconds(5)));
  }

  @Test
  void rejectsThresholdsThatCannotBeEvaluated() {
    Plan.Builder plan =
        Plans.with(FINE)
            .threshold(lost(ORDERS).atMost(0))
            .verify(ORDERS, ZERO, NOTHING)
            .threshold(lost(Ledger.named("refunds")).atMost(0))
            .threshold(duplicated(ORDERS).atMost(-1))
            .threshold(unexpected(ORDERS).atMost(0).over(ofSeconds(10)))
            .threshold(lost(ORDERS).atMost(1).abort());

    assertThat(mistakes(plan))
        .satisfiesExactly(
            each ->
                assertThat(each)
                    .startsWith("unknown ledger \"refunds\"; the plan verifies [orders]"),
            each -> assertThat(each).startsWith("limit of a count must be >= 0"),
            each -> assertThat(each).startsWith("unexpected(orders) applies to the whole run"),
            each -> assertThat(each).startsWith("lost(orders) applies to the whole run"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"orders", "paid orders (EU)", "a <= b", "x/y", "größe"})
  void parsesThresholdsAsTheyArePrinted(String name) {
    Ledger ledger = Ledger.named(name);
    List<Threshold> thresholds =
        List.of(
            lost(ledger).atMost(0),
            duplicated(ledger).atMost(5),
            unexpected(ledger).atMost(12_345_678));

    assertThat(thresholds.getFirst()).hasToString("lost(" + name + ") <= 0");
    assertThat(thresholds).map(each -> Threshold.parse(each.toString())).isEqualTo(thresholds);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "lost <= 0",
        "lost(orders) > 0",
        "duplicated(orders) <= 1%",
        "unexpected(orders) <= 1 s"
      })
  void rejectsMalformedThresholds(String text) {
    assertThatIllegalArgumentException().isThrownBy(() -> Threshold.parse(text));
  }
}
