package com.example.shop;

import static org.springframework.boot.test.context.SpringBootTest.WebEnvironment.RANDOM_PORT;

import io.orcastrike.core.Orca;
import io.orcastrike.junit.OrcaExtension;
import io.orcastrike.junit.OrcaRunner;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.web.server.LocalServerPort;

@SpringBootTest(webEnvironment = RANDOM_PORT)
@ExtendWith(OrcaExtension.class)
class ShopLoadTest {
  @LocalServerPort int port;

  @Test
  void meetsItsThresholds(OrcaRunner orca) throws Exception {
    orca.run(Orca.test(Browsing::new).parameter("port", port));
  }
}
