package io.orcastrike.nativetls;

import static org.assertj.core.api.Assertions.assertThat;

import example.Visit;
import io.orcastrike.core.Orca;
import io.orcastrike.core.SwarmDrone;
import io.orcastrike.core.config.Swarm;
import io.orcastrike.core.loader.JarLoader;
import io.orcastrike.core.transport.InProcessTransport;
import io.orcastrike.nativetls.TlsServer.Line;
import io.orcastrike.result.LockedFile;
import io.orcastrike.result.RunReport;
import io.orcastrike.spi.LoadedBundle;
import io.orcastrike.spi.TestBundle;
import io.orcastrike.spi.TestLoader;
import io.orcastrike.spi.TestNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ref.WeakReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("machine")
@Timeout(180)
class ManyRunsTest {
  private static final int RUNS = 50;

  private final Queue<WeakReference<ClassLoader>> loaders = new ConcurrentLinkedQueue<>();

  @Test
  void droneKeepsNoLoadersOrThreads(@TempDir Path folder) throws Exception {
    String jar = jar(folder).toString();
    int threads = Thread.getAllStackTraces().size();
    try (InProcessTransport transport = new InProcessTransport();
        TlsServer server = new TlsServer("server", "TLSv1.3", Line::greet)) {
      Swarm swarm = Swarm.on(transport).timeScale(0.05).quorumWithin(Duration.ofSeconds(30));
      SwarmDrone drone = Orca.drone(watched(), swarm).start();
      try (drone) {
        for (int i = 0; i < RUNS; i++) {
          run(jar, swarm, server.port());
        }
        for (int i = 0; i < 50 && loaders.stream().anyMatch(each -> !each.refersTo(null)); i++) {
          System.gc();
        }

        assertThat(loaders).hasSize(RUNS).allMatch(each -> each.refersTo(null));
        assertThat(Thread.getAllStackTraces()).hasSizeLessThan(threads + RUNS / 2);
      }
    }
  }

  private void run(String jar, Swarm swarm, int port) throws Exception {
    RunReport report =
        Orca.test(new JarLoader(), jar)
            .on(swarm)
            .parameter("target", "https://127.0.0.1:" + port)
            .maxLag(Duration.ofHours(1))
            .start()
            .await();
    assertThat(report.iterationTotals().succeeded()).as("%s", report.reasons()).isEqualTo(1);
    assertThat(report.setup()).isEqualTo(Map.of("TLS", "BoringSSL, JDK", "protocol", "HTTP/1.1"));
  }

  /** Returns a loader of jars that remembers the class loaders. */
  private TestLoader watched() {
    return test -> new Watched(new JarLoader().find(test), loaders);
  }

  private static Path jar(Path folder) throws IOException {
    Path jar = folder.resolve("visit.jar");
    String name = Visit.class.getName().replace('.', '/') + ".class";
    try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar));
        InputStream in = Visit.class.getResourceAsStream("/" + name)) {
      out.putNextEntry(new JarEntry(name));
      in.transferTo(out);
    }
    return jar;
  }

  private record Watched(TestBundle found, Queue<WeakReference<ClassLoader>> loaders)
      implements TestBundle {
    @Override
    public String address() {
      return found.address();
    }

    @Override
    public List<LockedFile> lock() {
      return found.lock();
    }

    @Override
    public LoadedBundle open() throws TestNotFoundException {
      LoadedBundle loaded = found.open();
      loaders.add(new WeakReference<>(loaded.classLoader()));
      return loaded;
    }
  }
}
