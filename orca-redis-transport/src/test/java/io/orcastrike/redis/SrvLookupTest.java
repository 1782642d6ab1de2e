package io.orcastrike.redis;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.fixtures.FreePort;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the error messages for failed SRV lookups. */
@Timeout(60)
class SrvLookupTest {
  private static final ServiceName NAME = new ServiceName("_redis._tcp.02.orca");

  @Test
  void reportsUnresponsiveDnsServer() throws Exception {
    try (DatagramSocket silent = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
      HostAndPort server = new HostAndPort("127.0.0.1", silent.getLocalPort());
      assertThatThrownBy(() -> new SrvLookup(server, Messages.QUICK).hosts(NAME))
          .isInstanceOf(IOException.class)
          .hasMessageContaining("the DNS server at " + server + " did not respond")
          .hasMessageContaining("_redis._tcp.02.orca")
          .hasMessageContaining("?dns=host:port");
    }
  }

  @Test
  void reportsUnreachableDnsServer() throws Exception {
    int port = FreePort.find();
    RedisAddress address = RedisAddress.of("redis+srv://02.orca?dns=127.0.0.1:" + port);
    assertThatThrownBy(() -> RedisTransport.connect(address, Messages.QUICK))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("the DNS server at 127.0.0.1:" + port + " did not respond");
  }
}
