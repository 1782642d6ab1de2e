package com.example.shop;

import static org.springframework.boot.test.context.SpringBootTest.WebEnvironment.RANDOM_PORT;

import io.orcastrike.core.Orca;
import io.orcastrike.junit.OrcaExtension;
import io.orcastrike.junit.OrcaRunner;
import io.orcastrike.probes.JvmProbe;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.web.server.LocalServerPort;

/** Watches the JVM that it shares with the service, which warns that costs are not measured. */
@SpringBootTest(webEnvironment = RANDOM_PORT)
@ExtendWith(OrcaExtension.class)
class ShopProbeTest {
  @LocalServerPort int port;

  @Test
  void meetsItsThresholdsWhileWatched(OrcaRunner orca) throws Exception {
    JvmProbe thisJvm = JvmProbe.of(ProcessHandle.current().pid());
    orca.run(Orca.test(Browsing::new).parameter("port", port).probe(thisJvm));
  }
}
