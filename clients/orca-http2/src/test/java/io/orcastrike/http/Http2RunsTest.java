package io.orcastrike.http;

import static org.assertj.core.api.Assertions.assertThat;

import example.FirstCall;
import io.orcastrike.api.DroneContext;
import io.orcastrike.api.Iteration;
import io.orcastrike.api.client.ClientRequest;
import io.orcastrike.core.Orca;
import io.orcastrike.core.SwarmDrone;
import io.orcastrike.core.config.Swarm;
import io.orcastrike.core.loader.JarLoader;
import io.orcastrike.core.transport.InProcessTransport;
import io.orcastrike.http.FrameServer.Script;
import io.orcastrike.result.RunReport;
import io.orcastrike.spi.TestLoader;
import io.orcastrike.testkit.FakeDrone;
import io.orcastrike.testkit.FakeIteration;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ref.WeakReference;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests HTTP/2 in whole runs. */
@Timeout(120)
public class Http2RunsTest {
  /** Tests can reach this, since the package is shared with them. */
  public static final Queue<WeakReference<ClassLoader>> LOADERS = new ConcurrentLinkedQueue<>();

  private static final Script ANSWERING =
      peer -> {
        while (true) {
          peer.answer(peer.request().stream(), "hello");
        }
      };

  @Test
  void endsAStepWhenItsLastByteArrived() throws Exception {
    List<Duration> ago = new ArrayList<>();
    long[] checkNanos = {0};
    HttpCheck slow =
        HttpCheck.that(
            "slow",
            _ -> {
              long begin = System.nanoTime();
              while (checkNanos[0] < 20_000_000) {
                checkNanos[0] = System.nanoTime() - begin;
              }
              return true;
            });
    try (FrameServer server = new FrameServer(ANSWERING);
        Http http = server.client().sharedConnections(1).open()) {
      http.user(spy(Iteration.class, new FakeIteration(), "arrived", ago))
          .request()
          .require(slow)
          .get("/");
    }
    assertThat(ago).hasSize(1).allMatch(time -> time.toNanos() >= checkNanos[0]);
  }

  @Test
  void hasItsEventLoopsWatchedAndEndsThem() throws Exception {
    List<Executor> loops = new ArrayList<>();
    FakeDrone fake = new FakeDrone();
    DroneContext drone = spy(DroneContext.class, fake, "watchEventLoop", loops);
    try (Http _ = Http.to("http://127.0.0.1:1").http2().sharedConnections(1).open(drone)) {
      Thread loop = CompletableFuture.supplyAsync(Thread::currentThread, loops.getFirst()).get();
      assertThat(threads()).contains(loop);
    }
    assertThat(threads()).isEmpty();
    fake.close(); // closing again is harmless
  }

  @Test
  @Tag("machine")
  void fiftyRunsOnOneDroneLeaveNoLoadersOrThreads(@TempDir Path folder) throws Exception {
    String test = jar(folder.resolve("test.jar")) + "#example.OneCall";
    TestLoader loader = new JarLoader();
    try (InProcessTransport transport = new InProcessTransport();
        FrameServer server = new FrameServer(ANSWERING)) {
      Swarm swarm = Swarm.on(transport).timeScale(0.05).quorumWithin(Duration.ofSeconds(30));
      SwarmDrone drone = Orca.drone(loader, swarm).name("drone").start();
      try {
        for (int i = 0; i < 50; i++) {
          RunReport report =
              Orca.test(loader, test).on(swarm).parameter("target", server.url()).start().await();
          assertThat(report.iterationTotals().succeeded()).as("%s", report.reasons()).isEqualTo(1);
          assertThat(report.setup()).containsEntry("protocol", "HTTP/2");
        }
        for (int i = 0; i < 50 && LOADERS.stream().anyMatch(each -> !each.refersTo(null)); i++) {
          System.gc();
        }
        assertThat(LOADERS).hasSizeGreaterThanOrEqualTo(100).allMatch(each -> each.refersTo(null));
        assertThat(threads()).isEmpty();
      } finally {
        drone.close();
        drone.await();
      }
    }
  }

  @Test
  @Tag("machine")
  void firstUseLeavesNoLoader() throws Exception {
    try (FrameServer server = new FrameServer(ANSWERING)) {
      FirstUse.assertLeavesNoLoader(FirstCall.class, server.url());
    }
  }

  private static Path jar(Path file) throws IOException {
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file));
        InputStream bytes = Http2RunsTest.class.getResourceAsStream("/example/OneCall.class")) {
      zip.putNextEntry(new ZipEntry("example/OneCall.class"));
      bytes.transferTo(zip);
    }
    return file;
  }

  private static List<Thread> threads() {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> thread.getName().matches("orca-http.*|globalEventExecutor.*"))
        .toList();
  }

  /** Notes the argument of each call of a method of the API for clients. */
  @SuppressWarnings("unchecked")
  private static <T, A> T spy(Class<T> type, Object real, String name, List<A> arguments) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (_, method, given) -> {
              if (method.getName().equals(name)) {
                arguments.add((A) given[0]);
              }
              Object result = method.invoke(real, given);
              Class<?> returned =
                  method.getName().equals("unwrap") ? (Class<?>) given[0] : method.getReturnType();
              return returned.getPackageName().equals(ClientRequest.class.getPackageName())
                  ? spy(returned, result, name, arguments)
                  : result;
            }));
  }
}
