package io.orcastrike.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.api.Feeder;
import io.orcastrike.api.Iteration;
import io.orcastrike.api.Ledger;
import io.orcastrike.api.Parameters;
import io.orcastrike.api.RequirementException;
import io.orcastrike.api.Row;
import io.orcastrike.api.client.ClientIteration;
import io.orcastrike.api.client.ClientRequest;
import io.orcastrike.api.client.RequestDetails;
import io.orcastrike.result.IterationEvent;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class FakesTest {
  private final FakeIteration it = new FakeIteration();

  @Test
  void droneListsRowsUnlessTheyAreReserved() {
    Feeder<Integer> sizes = Feeder.of("sizes", List.of(1, 2, 3));
    try (FakeDrone drone = new FakeDrone()) {
      assertThat(drone.rows(sizes.random())).containsExactly(1, 2, 3);
      for (Feeder<Integer> reserved : List.of(sizes.once(), sizes.untilUsedUp(), sizes.perUser())) {
        assertThatThrownBy(() -> drone.rows(reserved))
            .hasMessageStartingWith("cannot list the rows of feeder \"sizes\"");
      }
    }
  }

  @Test
  void leavingThrowsAndEndsLoops() {
    assertThatThrownBy(() -> it.leave("no account")).hasMessageContaining("no account");

    assertThat(it.isActive()).isFalse();
  }

  @Test
  void droneKeepsRecordedValuesInOrder() {
    try (FakeDrone drone = new FakeDrone()) {
      drone.record("delay", 7);
      drone.record("size", 1);
      drone.record("delay", 2.5);

      assertThat(drone.recorded("delay")).containsExactly(7.0, 2.5);
      assertThat(drone.recorded("age")).isEmpty();
    }
  }

  @Test
  void droneClosesAllResourcesOnceNewestFirst() {
    List<String> closed = new ArrayList<>();
    FakeDrone drone = new FakeDrone();
    drone.closeAtEnd(() -> closed.add("first"));
    drone.closeAtEnd(
        () -> {
          throw new IOException("broken");
        });
    drone.closeAtEnd(() -> closed.add("last"));

    assertThatThrownBy(drone::close).hasRootCauseMessage("broken");
    drone.close();
    assertThat(closed).containsExactly("last", "first");
  }

  @Test
  void droneGoesOnAfterAFailedAssertion() {
    List<String> closed = new ArrayList<>();
    FakeDrone drone = new FakeDrone();
    drone.closeAtEnd(() -> closed.add("first"));
    drone.closeAtEnd(FakesTest::failToClose);

    assertThatThrownBy(drone::close).hasRootCauseMessage("still logged in");
    assertThat(closed).containsExactly("first");
  }

  @Test
  void iterationReportsStateThatFailsToClose() {
    AutoCloseable broken = FakesTest::failToClose;
    it.userState("broken", () -> broken);

    assertThatThrownBy(it::close)
        .hasMessage("closing the user's state failed")
        .hasRootCauseMessage("still logged in");
  }

  private static void failToClose() {
    throw new AssertionError("still logged in");
  }

  @Test
  void iterationRecordsEvents() throws Exception {
    String page = it.step("get", () -> "page");
    it.check("is a page", page.equals("page"));
    it.check("is long", false);
    it.pause(Duration.ofHours(1));
    it.count("pages", 2);
    it.count("pages", 3);
    it.record("size", 4);

    assertThat(it.steps()).containsExactly("get");
    assertThat(it.failedSteps()).isEmpty();
    assertThat(it.checks()).containsExactly("is a page", "is long");
    assertThat(it.failedChecks()).containsExactly("is long");
    assertThat(it.pauses()).containsExactly(Duration.ofHours(1));
    assertThat(it.counters()).isEqualTo(Map.of("pages", 5L));
    assertThat(it.values("size")).containsExactly(4.0);
    assertThat(it.values("age")).isEmpty();
    assertThat(it.events()).hasSize(7);
  }

  @Test
  void listsAcknowledgedWritesByLedger() throws Exception {
    Ledger orders = Ledger.named("orders");
    Ledger refunds = Ledger.named("refunds");
    List<String> sent = new ArrayList<>();
    IOException refused = new IOException("refused");

    it.write(orders, sent::add);
    assertThatThrownBy(
            () ->
                it.write(
                    orders,
                    id -> {
                      sent.add(id);
                      throw refused;
                    }))
        .isSameAs(refused);
    it.write(refunds, sent::add);
    int size =
        it.writeAndGet(
            orders,
            id -> {
              sent.add(id);
              return sent.size();
            });
    try (FakeIteration next = new FakeIteration(1)) {
      next.write(orders, sent::add);
    }

    assertThat(size).isEqualTo(4);
    assertThat(sent).doesNotHaveDuplicates().allMatch(id -> id.matches("[a-z0-9-]{1,32}"));
    assertThat(it.acknowledged(orders)).containsExactly(sent.get(0), sent.get(3));
    assertThat(it.acknowledged(refunds.allowingDuplicates())).containsExactly(sent.get(2));
  }

  @Test
  void keepsUserStateUntilUserEnds() {
    List<String> closed = new ArrayList<>();
    AutoCloseable made = it.userState("basket", () -> () -> closed.add("basket"));
    AutoCloseable again = it.userState("basket", () -> () -> closed.add("another"));
    assertThat(again).isSameAs(made);
    it.recordPhase("get", "first byte", Duration.ofMillis(3));
    assertThat(it.steps()).containsExactly("get > first byte");
    assertThat(it.stepsWithoutPhases()).isEmpty();

    it.close();
    it.close();
    assertThat(closed).containsExactly("basket");
  }

  @Test
  void endsStepWhenItsResponseArrived() throws Exception {
    ClientRequest request = ClientIteration.of(it).request("reply");
    request.run(
        () -> {
          request.arrived(Duration.ofHours(1));
          return true;
        });

    assertThat(((IterationEvent.Step) it.events().getFirst()).duration()).isZero();
  }

  @Test
  void listsExchangesAndNotesOfClients() throws Exception {
    ClientRequest request = ClientIteration.of(it).request("get");
    request.run(
        () -> {
          ClientIteration.of(it).exchange(() -> "> GET /");
          request.note(() -> "200");
          return true;
        });

    assertThat(it.events())
        .satisfiesExactly(
            first ->
                assertThat(((IterationEvent.Exchange) first).text().get()).isEqualTo("> GET /"),
            second -> assertThat(((IterationEvent.Step) second).note()).isEqualTo("200"));
  }

  @Test
  void keepsEachNoteWithItsRequest() throws Exception {
    ClientRequest outer = ClientIteration.of(it).request("outer");
    ClientRequest inner = ClientIteration.of(it).request("inner");
    outer.note(() -> "early");
    outer.run(
        () -> {
          inner.note(() -> "recorded");
          inner.record(0, 1, null);
          return true;
        });

    assertThat(it.events())
        .map(event -> ((IterationEvent.Step) event).note())
        .containsExactly("recorded", "early");
  }

  @Test
  void rejectsReportsThatComeTooLate() {
    ClientRequest request = ClientIteration.of(it).request("get");
    request.record(0, 1, null);

    assertThatIllegalStateException().isThrownBy(request::asWait);
    assertThatIllegalStateException().isThrownBy(() -> request.responded("200", 0, 0));
    assertThatIllegalStateException().isThrownBy(() -> request.timeout(Duration.ZERO));
    assertThatIllegalStateException().isThrownBy(() -> request.mayWait(Duration.ZERO));
    assertThatIllegalStateException().isThrownBy(() -> request.arrived(Duration.ZERO));
    assertThatIllegalStateException().isThrownBy(() -> request.note(() -> "late"));
    assertThatIllegalStateException()
        .isThrownBy(() -> request.describe(() -> new RequestDetails("")));
  }

  @Test
  void unwrapsToItself() {
    assertThat(it.unwrap(Iteration.class)).isSameAs(it);
  }

  @Test
  void recordsARequestOnlyOnce() throws Exception {
    ClientRequest request = ClientIteration.of(it).request("get");
    request.run(() -> 1);

    assertThatIllegalStateException().isThrownBy(() -> request.run(() -> 2));
    assertThatIllegalStateException().isThrownBy(() -> request.record(0, 1, null));
    assertThat(it.steps()).containsExactly("get");
  }

  @Test
  void failsStepThatThrows() {
    assertThatThrownBy(
            () ->
                it.step(
                    "get",
                    () -> {
                      throw new IOException("gone");
                    }))
        .isInstanceOf(IOException.class);
    assertThat(it.failedSteps()).containsExactly("get");
  }

  @Test
  void unmetRequirementEndsIteration() {
    assertThatThrownBy(() -> it.require("has a session", false))
        .isInstanceOf(RequirementException.class);
    assertThat(it.failedChecks()).containsExactly("has a session");
  }

  @Test
  void feederReturnsRowByNumberOrOverride() {
    Feeder<String> names = Feeder.of("names", List.of("ada", "eva"));
    Feeder<Row> users = Feeder.csv("io/orcastrike/testkit/header.csv");
    Row row = new Row(Map.of("user", "ada"));

    assertThat(new FakeIteration(3).row(names)).isEqualTo("eva");
    assertThat(it.withRow(names, "zoe").row(names)).isEqualTo("zoe");
    assertThat(it.withRow(users, row).row(users)).isSameAs(row);
  }

  @Test
  void droneExposesSettingsAndRecordsResults() {
    Parameters parameters = Parameters.of(Map.of("rate", "5"));
    FakeDrone drone = new FakeDrone(parameters, Map.of("target", "here"));
    drone.result("orders", "1");
    drone.result("orders", "2");

    assertThat(drone.name()).isNotBlank();
    assertThat(drone.parameters()).isSameAs(parameters);
    assertThat(drone.values()).isEqualTo(Map.of("target", "here"));
    assertThat(drone.results()).isEqualTo(Map.of("orders", "2"));
    assertThat(new FakeDrone().values()).isEmpty();
  }

  @Test
  void listsCallsInParallelBeforeTheirGroup() throws Exception {
    try (FakeIteration parallel = new FakeIteration()) {
      parallel.inParallel(
          "page", () -> parallel.step("ad", () -> 1), () -> parallel.step("ad", () -> 2));

      assertThat(parallel.steps()).containsExactly("ad", "ad", "page");
      assertThat(parallel.events().getLast())
          .hasFieldOrPropertyWithValue("note", "group of the 2 steps above");
    }
  }
}
