package io.orcastrike.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.DroneContext;
import io.orcastrike.api.Iteration;
import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.LoadTest;
import io.orcastrike.api.Parameters;
import io.orcastrike.api.Plan;
import io.orcastrike.core.Orca;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The first request of a small run, in a new JVM. */
@Tag("slow")
@Timeout(120)
class FirstRequestTest {
  private static final String BEGIN = "the request begins";
  private static final String END = "the request has ended";

  @Test
  void findsTheClientsClassesLoaded() throws Exception {
    try (Target target = new Target()) {
      String url = target.url().replace("127.0.0.1", "localhost");
      String log = NewJvm.run(List.of("-verbose:class"), OneRequest.class, url);

      assertThat(log.substring(log.indexOf(BEGIN), log.indexOf(END)).lines())
          .filteredOn(line -> line.contains("] io.orcastrike.http."))
          .hasSizeLessThan(4); // this server's response differs a little from the warm-up's
      assertThat(log).contains("] " + HttpCall.class.getName());
      assertThat(target.asked()).hasSize(1);
    }
  }

  static final class OneRequest implements LoadTest {
    private final String url;
    private Http http;

    OneRequest(String url) {
      this.url = url;
    }

    public static void main(String[] arguments) throws Exception {
      System.out.println(Orca.test(() -> new OneRequest(arguments[0])).start().await().verdict());
    }

    @Override
    public Plan plan(Parameters parameters) {
      return Plan.named("first")
          .load("one", LoadProfile.iterations(1))
          .scenario("visit", this::visit)
          .build();
    }

    @Override
    public void prepare(DroneContext drone) {
      http = Http.to(url).connectionsPerUser(1).open(drone);
    }

    private void visit(Iteration it) throws Exception {
      System.out.println(BEGIN);
      http.user(it).step("first").get("/");
      System.out.println(END);
    }
  }
}
