package io.orcastrike.core.internal.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.internal.PathIds;
import io.orcastrike.result.Stats;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RedirectTest {
  @Test
  void foldsIds() {
    assertThat(
            List.of(
                "7", "A-1042", "550e8400-e29b-41d4-a716-446655440000", "user17", "xKfPQzLmWbTa"))
        .map(id -> PathIds.fold("/orders/" + id + "/"))
        .containsOnly("/orders/{id}/");
  }

  @Test
  void foldsEmailAddresses() {
    assertThat(PathIds.fold("/@me/ann@example.com/bob%40example.com/@@login"))
        .isEqualTo("/@me/{id}/{id}/@@login");
  }

  @Test
  void keepsWords() {
    assertThat(List.of("/", "/v2/oauth2/2fa", "/Account/LogOn.aspx", "/caf%C3%A9", "/keys/***"))
        .allSatisfy(path -> assertThat(PathIds.fold(path)).isEqualTo(path));
  }

  @Test
  void keepsThePathsOfARequestAfterCountlessOnesOfAnother() {
    RedirectLimit limit = new RedirectLimit(1);
    UnaryOperator<String> kept = path -> limit.admit(0, "post", new Redirect(path, true)).path();

    assertThat(IntStream.range(0, 5_000).mapToObj(i -> "/app/posts/" + i).map(kept).distinct())
        .hasSize(21)
        .endsWith(Stats.OTHER);
    assertThat(kept.apply("/app/posts/0")).isEqualTo("/app/posts/0");
    assertThat(limit.admit(0, "order", new Redirect("/thanks", true)).path()).isEqualTo("/thanks");
  }

  @Test
  void survivesTheSplitOfASnapshot() {
    MetricsSnapshot whole =
        Slices.second(0).redirected("x", "/a", true, 1).redirected("x", "/b", true, 2).build();

    assertThat(whole.isDivisible()).isTrue();
    assertThat(whole.halves()).flatMap(MetricsSnapshot::redirects).isEqualTo(whole.redirects());
  }
}
