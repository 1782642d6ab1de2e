package io.orcastrike.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import io.orcastrike.api.DroneContext;
import io.orcastrike.api.Scenario;
import io.orcastrike.api.client.ClientContext;
import io.orcastrike.api.client.WarmUp;
import io.orcastrike.http.internal.warmup.EchoServer;
import io.orcastrike.testkit.FakeDrone;
import io.orcastrike.testkit.FakeIteration;
import java.lang.reflect.Proxy;
import java.net.ConnectException;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class HttpWarmUpTest {
  private static final AtomicInteger LENGTHS = new AtomicInteger();

  private final AtomicInteger warmUps = new AtomicInteger();

  @Test
  void callsLocalEchoServerInsteadOfTarget() throws Exception {
    try (Target target = new Target();
        FakeIteration it = new FakeIteration()) {
      for (HttpBuilder builder :
          new HttpBuilder[] {
            Http.to(target.url() + "/base").sharedConnections(4),
            Http.to(target.url()).connectionsPerUser(6).maxBody(1).redirects(0)
          }) {
        try (Http http = builder.open(drone(longer()))) {
          assertThat(target.asked()).isEmpty();
          assertThat(http.client().wire().openConnections()).isZero();
        }
      }
      try (Http http = Http.to(target.url()).sharedConnections(4).open(drone(Duration.ZERO))) {
        http.user(it).get("/");
        assertThat(target.asked()).hasSize(1);
      }
    }
  }

  @Test
  void leaksNoThreads() throws Exception {
    Http.to("http://127.0.0.1:1").sharedConnections(4).open(drone(longer())).close();

    List<Thread> left =
        Thread.getAllStackTraces().keySet().stream()
            .filter(thread -> thread.getName().startsWith("orca-http"))
            .toList();
    for (Thread each : left) {
      each.join(Duration.ofSeconds(30)); // one that is just about to end
    }
    assertThat(left).noneMatch(Thread::isAlive);
  }

  @Test
  void echoServerRespondsToAnyClient() throws Exception {
    Http http;
    try (EchoServer echo = new EchoServer(false);
        FakeIteration it = new FakeIteration()) {
      http = Http.to("http://" + echo.origin()).sharedConnections(2).open();
      try (http) {
        assertThat(http.user(it).get("/").body()).hasSize(100);
        assertThat(http.user(it).get("/{x}", 1).status()).isEqualTo(200);
      }
      echo.close();
      try (Http after = Http.to("http://" + echo.origin()).sharedConnections(2).open()) {
        Assertions.assertThatThrownBy(() -> after.user(it).get("/"))
            .isInstanceOf(ConnectException.class);
      }
    }
  }

  @Test
  void echoServerClosesQuietlyWhileAccepting() throws Exception {
    List<Throwable> uncaught = new CopyOnWriteArrayList<>();
    Thread.UncaughtExceptionHandler previous = Thread.getDefaultUncaughtExceptionHandler();
    Thread.setDefaultUncaughtExceptionHandler((_, e) -> uncaught.add(e));
    try {
      for (int i = 0; i < 1_000; i++) {
        try (EchoServer echo = new EchoServer(false)) {
          new Socket(echo.origin().host(), echo.origin().port()).close();
        }
      }
    } finally {
      Thread.setDefaultUncaughtExceptionHandler(previous);
    }
    assertThat(uncaught)
        .flatMap(e -> List.of(e.getStackTrace()))
        .noneMatch(frame -> frame.getClassName().equals(EchoServer.class.getName()));
  }

  @Test
  void secureEchoServerSpeaksTlsWithWarmUpSettings() throws Exception {
    try (EchoServer echo = new EchoServer(true);
        Http real = Http.to("https://shop.test").sharedConnections(1).open();
        WarmUpClient client = new WarmUpClient(real.client().settings(), echo.origin(), false);
        FakeIteration it = new FakeIteration()) {
      client.run(it);
      assertThat(it.failedChecks()).isEmpty();
      assertThat(it.steps()).contains("GET / > TLS");
    }
  }

  @Test
  void runsOncePerProcess() {
    Duration length = longer();
    HttpBuilder builder = Http.to("http://127.0.0.1:1").sharedConnections(4);

    builder.open(drone(length)).close();
    assertThat(warmUps).hasValue(1);
    builder.open(drone(length)).close();
    builder.open(drone(Duration.ZERO)).close();
    assertThat(warmUps).hasValue(1);
  }

  /** Returns more than this process was warmed up for. */
  private static Duration longer() {
    return Duration.ofMillis(20 * LENGTHS.incrementAndGet());
  }

  /** Returns a fake drone that asks for a warm-up, and runs it. */
  private DroneContext drone(Duration length) {
    ClientContext context =
        new ClientContext() {
          @Override
          public String withoutSecrets(String text) {
            return text;
          }

          @Override
          public Duration warmUpLength() {
            return length;
          }

          @Override
          public void warmUp(WarmUp warmUp) {
            warmUps.incrementAndGet();
            assertThatNoException().isThrownBy(() -> warmUp.run((body, _) -> iterate(body)));
          }

          @Override
          public void watchEventLoop(Executor loop) {}

          @Override
          public void warn(String text) {}

          @Override
          public void reportSetup(String name, String value) {}

          @Override
          public void reportTarget(String origin) {}
        };
    FakeDrone fake = new FakeDrone();
    return (DroneContext)
        Proxy.newProxyInstance(
            DroneContext.class.getClassLoader(),
            new Class<?>[] {DroneContext.class},
            (_, method, arguments) ->
                method.getName().equals("unwrap") ? context : method.invoke(fake, arguments));
  }

  private static void iterate(Scenario body) {
    for (int n = 0; n < 70; n++) { // more than a connection of the echo lasts
      try (FakeIteration it = new FakeIteration(n)) {
        assertThatNoException().isThrownBy(() -> body.run(it));
        assertThat(it.failedSteps()).isEmpty();
        assertThat(it.failedChecks()).isEmpty();
      }
    }
  }
}
