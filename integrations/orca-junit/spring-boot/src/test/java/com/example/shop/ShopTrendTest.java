package com.example.shop;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.boot.test.context.SpringBootTest.WebEnvironment.RANDOM_PORT;

import io.orcastrike.core.Orca;
import io.orcastrike.junit.OrcaExtension;
import io.orcastrike.junit.OrcaRunner;
import io.orcastrike.report.capacity.Capacity;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.web.server.LocalServerPort;

@SpringBootTest(webEnvironment = RANDOM_PORT)
@ExtendWith(OrcaExtension.class)
class ShopTrendTest {
  @LocalServerPort int port;

  Orca.Builder browsing() {
    return Orca.test(Browsing::new).parameter("port", port);
  }

  @Test
  void isNoSlowerThanBefore(OrcaRunner orca) throws Exception {
    orca.run(browsing());
  }

  @Test
  void servesEnoughVisitors(OrcaRunner orca) throws Exception {
    Capacity capacity =
        orca.findCapacity(this::browsing, search -> search.to(200).hold(ofSeconds(10)));
    assertThat(capacity.low().orElseThrow()).isGreaterThanOrEqualTo(150);
  }
}
