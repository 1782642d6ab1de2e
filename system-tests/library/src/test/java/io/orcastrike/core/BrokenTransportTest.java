package io.orcastrike.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.LoadTest;
import io.orcastrike.core.config.Swarm;
import io.orcastrike.core.loader.ClassPathLoader;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import io.orcastrike.spi.Transport;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the reason that a run reports when its transport fails. */
@Timeout(30)
@Tag("slow")
class BrokenTransportTest {
  private record Broken(IOException failure) implements Transport {
    @Override
    public void publish(String channel, byte[] message) throws IOException {
      throw failure;
    }

    @Override
    public Subscription subscribe(String... channels) throws IOException {
      throw failure;
    }

    @Override
    public void close() {}
  }

  @Test
  void masksSecrets() throws Exception {
    assertThat(reason(new IOException("sesame was rejected")))
        .isEqualTo("cannot reach the drones: *** was rejected");
  }

  @Test
  void namesAnExceptionWithoutAMessage() throws Exception {
    assertThat(reason(new ClosedChannelException())).endsWith("ClosedChannelException");
  }

  private static String reason(IOException failure) throws Exception {
    LoadTest test =
        parameters -> {
          assertThat(parameters.secret("password")).isNotNull();
          return Script.plan(LoadProfile.iterations(1).users(1), _ -> {});
        };
    ClassPathLoader loader = new ClassPathLoader(() -> test);
    Orca.Builder run = Orca.test(loader, loader.name()).secrets(_ -> Optional.of("sesame"));

    RunReport report = run.on(Swarm.on(new Broken(failure))).start().await();

    assertThat(report.verdict()).isEqualTo(Verdict.NO_QUORUM);
    return report.reasons().getFirst();
  }
}
