package io.orcastrike.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.api.Feeder.Order;
import io.orcastrike.api.Inspection.Source;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class FeederTest {

  @Test
  void exposesRowSource() {
    assertThat(Feeder.csv("users.csv").source())
        .isEqualTo(new Source.Csv("users.csv", ',', List.of()));
    assertThat(Feeder.jsonLines("users.jsonl").source())
        .isEqualTo(new Source.JsonLines("users.jsonl"));
    assertThat(Feeder.of("users", List.of(1, 2)).source())
        .isEqualTo(new Source.Rows<>(List.of(1, 2)));
  }

  @Test
  void usesResourceAsName() {
    assertThat(Feeder.csv("users.csv")).hasToString("feeder \"users.csv\"");
    assertThat(Feeder.of("users", List.of(1)).once().name()).isEqualTo("users");
  }

  @Test
  void defaultsToCircularOrderPartitionedByDrone() {
    Feeder<Row> users = Feeder.csv("users.csv");

    assertThat(users.order()).isEqualTo(Order.CIRCULAR);
    assertThat(users.isSameOnEveryDrone()).isFalse();
  }

  @Test
  void keepsOtherSettingsWhenOrderChanges() {
    Feeder<Row> users = Feeder.csv("users.csv").sameOnEveryDrone();

    assertThat(users.once().order()).isEqualTo(Order.ONCE);
    assertThat(users.untilUsedUp().order()).isEqualTo(Order.UNTIL_USED_UP);
    assertThat(users.random().order()).isEqualTo(Order.RANDOM);
    assertThat(users.once().isSameOnEveryDrone()).isTrue();
    assertThat(users.random().sameOnEveryDrone().order()).isEqualTo(Order.RANDOM);
    assertThat(users.random().source()).isEqualTo(users.source());
    assertThat(users.order()).isEqualTo(Order.CIRCULAR);
  }

  @Test
  void copiesRowsDefensively() {
    List<String> names = new ArrayList<>(List.of("Ann"));
    Feeder<String> feeder = Feeder.of("names", names);

    names.add("Bob");

    assertThat(feeder.source()).isEqualTo(new Source.Rows<>(List.of("Ann")));
  }

  @Test
  void usesIdentityEquality() {
    assertThat(Feeder.csv("users.csv")).isNotEqualTo(Feeder.csv("users.csv"));
  }

  @Test
  void namesOnlyDistinctColumnsOfCsvFiles() {
    assertThat(Feeder.csv("a.csv").once().columns("a").order()).isEqualTo(Feeder.Order.ONCE);
    assertThatThrownBy(() -> Feeder.csv("a.csv").columns())
        .isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(() -> Feeder.csv("a.csv").columns("a", "a"))
        .isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(() -> Feeder.json("a.json").columns("a"))
        .isInstanceOf(IllegalStateException.class);
  }

  @Test
  void rejectsDifferentRowsFromSetUpUnderOneName() {
    Feeder<Row> first = Feeder.fromSetUp("a", List::of);
    Plan.Builder plan = Plan.named("p").load("l", LoadProfile.iterations(1)).scenario("s", _ -> {});

    assertThat(plan.feed(first).feed(first.random()).build().workloads()).hasSize(1);
    assertThatThrownBy(() -> plan.feed(Feeder.fromSetUp("a", ArrayList::new)).build())
        .hasMessageContaining("two feeders from setUp are named \"a\"");
  }
}
