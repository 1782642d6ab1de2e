package io.orcastrike.core.internal.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.LoadProfile;
import io.orcastrike.core.internal.metrics.Slices;
import io.orcastrike.result.RedirectResult;
import io.orcastrike.result.RedirectResult.Destination;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Stats;
import io.orcastrike.result.internal.wording.ReportedFault;
import io.orcastrike.result.internal.wording.ReportedFaults;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class RedirectWarningTest {
  private static Slices cart(long succeeded, long failed) {
    return Slices.second(0).iterations(succeeded, failed, 5).requests("cart", succeeded, failed, 5);
  }

  private static ScriptedRun run(Slices... drones) {
    ScriptedRun run =
        new ScriptedRun(
            ScriptedRun.plan(LoadProfile.users(10).hold(Duration.ofSeconds(60))), drones.length);
    for (int i = 0; i < drones.length; i++) {
      run.add(i, drones[i]);
    }
    return run;
  }

  private static List<String> warnings(Slices... drones) {
    return new ReportedFaults(run(drones).report())
        .warnings().stream().map(ReportedFault::text).toList();
  }

  @Test
  void warnsOnceWithTheSumOfAllDrones() {
    assertThat(
            warnings(
                cart(50, 0).redirected("cart", "/login", false, 50),
                cart(41, 0)
                    .redirected("cart", "/login", false, 12)
                    .requests("account", 41, 0, 5)
                    .redirected("account", "/login", false, 12)))
        .containsExactly("62 of 91 successful calls of \"cart\" ended at /login");
  }

  @Test
  void ignoresRequestThatIsAlwaysRedirectedUnlessItFails() {
    assertThat(warnings(cart(99, 1).redirected("cart", "/en/cart", false, 99)))
        .noneMatch(warning -> warning.contains("/en/cart"));
  }

  @Test
  void ignoresExpectedAndRareRedirects() {
    assertThat(warnings(cart(100, 0).redirected("cart", "/login", true, 50))).isEmpty();
    assertThat(warnings(cart(10, 0).redirected("cart", "/login", false, 2))).isEmpty();
    assertThat(warnings(cart(301, 0).redirected("cart", "/login", false, 3))).isEmpty();
    assertThat(warnings(cart(300, 0).redirected("cart", "/login", false, 3))).hasSize(1);
  }

  @Test
  void warnsAlthoughAllOtherCallsHadAnExpectedRedirect() {
    assertThat(
            warnings(
                cart(40, 0)
                    .redirected("cart", "/cart/", true, 23)
                    .redirected("cart", "/login", false, 17)))
        .containsExactly("17 of 40 successful calls of \"cart\" ended at /login");
  }

  @Test
  void namesTheUnexpectedPath() {
    assertThat(
            warnings(
                cart(100, 0)
                    .redirected("cart", "/empty", true, 50)
                    .redirected("cart", "/login", false, 9)))
        .containsExactly("9 of 100 successful calls of \"cart\" ended at /login");
  }

  @Test
  void warnsOnlyIfNearlyAllEndAtOnePath() {
    assertThat(warnings(toLoginAndTea(44, 6))).isEmpty();
    assertThat(warnings(toLoginAndTea(45, 5)))
        .containsExactly("45 of 100 successful calls of \"cart\" ended at /login");
  }

  private static Slices toLoginAndTea(int login, int tea) {
    return cart(100, 0)
        .redirected("cart", "/login", false, login)
        .redirected("cart", "/wiki/Tea", false, tea);
  }

  @Test
  void warnsOfAPathWithAnIdUnlessThatIsItsEnd() {
    assertThat(warnings(cart(100, 0).redirected("cart", "/{id}/home", false, 50))).hasSize(1);
    assertThat(warnings(cart(100, 0).redirected("cart", "/items/{id}", false, 50))).isEmpty();
  }

  @Test
  void warnsOfExpiredSessionsBesideASearchWithMoreRedirects() {
    assertThat(
            warnings(
                cart(100, 0)
                    .redirected("cart", "/login", false, 9)
                    .requests("search", 100, 0, 5)
                    .redirected("search", "/items/tea", false, 25)
                    .redirected("search", "/items/cake", false, 25)))
        .containsExactly("9 of 100 successful calls of \"cart\" ended at /login");
  }

  @Test
  void keepsCountsAndOtherDronesPathsIfOneSendsCountlessPaths() {
    Slices flood = cart(500, 0);
    for (int i = 0; i < 400; i++) {
      flood.redirected("cart", "/" + i, false, 1);
    }
    RunReport report = run(flood, cart(9, 0).redirected("cart", "/login", false, 9)).report();

    assertThat(report.redirects())
        .flatMap(RedirectResult::destinations)
        .hasSize(22)
        .startsWith(new Destination(Stats.OTHER, 380, 380), new Destination("/login", 9, 9));
    assertThat(new ReportedFaults(report).warnings()).isEmpty();
  }
}
