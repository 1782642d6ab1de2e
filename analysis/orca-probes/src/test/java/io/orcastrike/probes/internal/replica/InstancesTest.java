package io.orcastrike.probes.internal.replica;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InstancesTest {
  @ParameterizedTest
  @CsvSource({
    "shop, 127.0.0.2 127.0.0.3, true",
    "shop, 127.0.0.2 fd00::2 fd00::3, true",
    "shop, 127.0.0.2 fd00::2, false",
    "shop, 127.0.0.2 127.0.0.2, false",
    "laptop, 127.0.0.2 fe80::2 fe80::3, false",
    "localhost, 127.0.0.1 ::1, false",
    "localhost, 127.0.0.1 127.0.1.1, false"
  })
  void suspectsInstancesBehindSeveralAddressesOfOneFamily(
      String host, String literals, boolean expected) throws Exception {
    List<InetAddress> addresses = new ArrayList<>();
    for (String literal : literals.split(" ", -1)) {
      addresses.add(InetAddress.getAllByName(literal)[0]);
    }

    assertThat(Instances.maySplitLoad(host, addresses)).isEqualTo(expected);
  }
}
