package io.orcastrike.cli;

import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.fixtures.OutputOnFailure;
import io.orcastrike.fixtures.StubScript;
import io.orcastrike.fixtures.StubServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** {@code orca run --against}, on two HTTP servers. */
@Tag("slow")
@ExtendWith(OutputOnFailure.class)
class AgainstOptionTest {
  private static final String SHOP =
      """
      import io.orcastrike.api.*;
      import io.orcastrike.http.*;
      import java.time.Duration;

      public class Shop implements LoadTest {
        private Http http;

        public Plan plan(Parameters parameters) {
          return Plan.named("shop")
              .load("buyers", LoadProfile.arrivalRate(Rate.perSecond(10)).hold(Duration.ofSeconds(6)))
              .scenario("buy", it -> http.user(it).step("pay").get("/pay"))
              .build();
        }

        public void prepare(DroneContext drone) {
          http = Http.to(drone.parameters().text("url")).sharedConnections(20).open(drone);
        }
      }
      """;

  @TempDir Path folder;

  private TestConsole console() throws IOException {
    Files.writeString(folder.resolve("Shop.java"), SHOP);
    return new TestConsole().in(folder).toleratingLag();
  }

  @Test
  void failsASlowerBuildAndOffersACommandThatAcceptsIt() throws Exception {
    try (StubServer old = StubServer.start(StubScript.after(ofMillis(50)));
        StubServer slower = StubServer.start(StubScript.after(ofMillis(400)))) {
      TestConsole console = console().with("ORCA_AGAINST_URL", old.address());

      assertThat(console.run("run", "Shop.java", "--param", "url=" + slower.address()))
          .isEqualTo(99);
      assertThat(console.out()).startsWith("WORSE  shop: \"pay\" is typically");
      assertThat(List.of(old.requests(), slower.requests())).containsOnly(60L);

      String offered =
          console
              .out()
              .lines()
              .map(String::strip)
              .filter(it -> it.startsWith("orca "))
              .findAny()
              .orElseThrow();
      TestConsole again = console();
      assertThat(again.run(offered.substring("orca ".length()).split(" "))).isZero();
      assertThat(again.out()).startsWith("ACCEPTED, though WORSE");
    }
  }

  @Test
  void cannotCompareTwoPathsOfOneServer() throws Exception {
    try (StubServer server = StubServer.start(StubScript.after(ofMillis(1)))) {
      TestConsole console = console();
      String url = "url=" + server.address();

      assertThat(console.run("run", "Shop.java", "--param", url, "--against", url + "/"))
          .isEqualTo(98);
      assertThat(console.out()).contains("both runs may have measured the same build");
    }
  }

  @Test
  void refusesABaseline() throws Exception {
    TestConsole console = console();

    assertThat(console.run("run", "Shop.java", "--against", "url=a", "--baseline", "kept"))
        .isEqualTo(2);
    assertThat(console.err()).contains("a pair cannot have a baseline");
  }
}
