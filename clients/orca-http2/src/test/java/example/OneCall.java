package example;

import static io.orcastrike.api.LoadProfile.iterations;

import io.orcastrike.api.DroneContext;
import io.orcastrike.api.LoadTest;
import io.orcastrike.api.Parameters;
import io.orcastrike.api.Plan;
import io.orcastrike.http.Http;
import io.orcastrike.http.Http2RunsTest;
import java.lang.ref.WeakReference;

/** A load test that is packed into a jar, so that each run reloads it. */
public final class OneCall implements LoadTest {
  private Http http;

  @Override
  public Plan plan(Parameters parameters) {
    Http2RunsTest.LOADERS.add(new WeakReference<>(getClass().getClassLoader()));
    return Plan.named("call")
        .load("once", iterations(1))
        .scenario("call", it -> http.user(it).get("/"))
        .build();
  }

  @Override
  public void prepare(DroneContext drone) {
    http = Http.to(drone.parameters().text("target")).http2().connectionsPerUser(1).open(drone);
  }
}
