package io.orcastrike.probes;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.probes.internal.postgres.DatabaseAddress;
import org.junit.jupiter.api.Test;

class ProbeSecretsTest {
  @Test
  void namesEveryCredentialThatIsSent() {
    PrometheusProbe page = PrometheusProbe.of("http://shop/metrics?key=k1");
    DatabaseAddress database =
        DatabaseAddress.parse("jdbc:postgresql://db/shop?user=ann&password=p%31");

    assertThat(JvmProbe.of("shop:9010").credentials("ann", "p1").secrets()).containsExactly("p1");
    assertThat(page.basic("ann", "p:1").secrets()).containsExactly("YW5uOnA6MQ==", "p:1", "key=k1");
    assertThat(page.bearer("t.1").secrets()).containsExactly("t.1", "key=k1");
    assertThat(database.secrets()).containsExactly("p1");
    assertThat(database.withLogin("ann", "p2").secrets()).containsExactly("p2");
  }
}
