package example;

import io.orcastrike.api.DroneContext;
import io.orcastrike.api.Iteration;
import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.LoadTest;
import io.orcastrike.api.Parameters;
import io.orcastrike.api.Plan;
import io.orcastrike.http.Http;
import io.orcastrike.http.HttpBuilder;

/** A load test that sends one request with each provider. */
public final class Visit implements LoadTest {
  private Http standard;
  private Http jdk;

  @Override
  public Plan plan(Parameters parameters) {
    return Plan.named("visit")
        .load("load", LoadProfile.iterations(1))
        .scenario("visit", this::visit)
        .build();
  }

  @Override
  public void prepare(DroneContext drone) {
    HttpBuilder client = Http.to(drone.parameters().text("target")).sharedConnections(1).trustAll();
    standard = client.open(drone);
    jdk = client.withoutNativeTls().open(drone);
  }

  private void visit(Iteration it) throws Exception {
    standard.user(it).get("/");
    jdk.user(it).get("/");
  }
}
