package io.orcastrike.http.internal.socket;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.http.internal.socket.AddressChooser.Endpoint;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class AddressChooserTest {
  private static final AddressSettings BOTH_FAMILIES =
      AddressSettings.STANDARD.withOverride("shop", "10.0.0.1,2001:db8::1");

  private long now;

  @Test
  void dronesStartAtDifferentAddresses() throws IOException {
    Set<String> first = new HashSet<>();
    for (int drone = 0; drone < 100; drone++) {
      first.add(first(new AddressChooser(BOTH_FAMILIES, () -> now)).remote().getHostString());
    }

    assertThat(first).containsOnly("10.0.0.1", "2001:db8:0:0:0:0:0:1");
  }

  @Test
  void retriesAFailedAddressWithOneConnectionAfterTenSeconds() throws IOException {
    AddressChooser chooser = new AddressChooser(BOTH_FAMILIES, () -> now);
    Endpoint broken = first(chooser);

    broken.failed();
    assertThat(List.of(first(chooser), first(chooser))).doesNotContain(broken);
    assertThat(chooser.endpoints("shop", 80, BOTH_FAMILIES.overridesOf("shop"))).endsWith(broken);

    now += Duration.ofSeconds(10).toNanos();
    assertThat(List.of(first(chooser), first(chooser))).contains(broken);

    broken.connecting();
    assertThat(List.of(first(chooser), first(chooser))).doesNotContain(broken);

    broken.connected();
    assertThat(List.of(first(chooser), first(chooser))).contains(broken);
  }

  @Test
  void keepsAReplacedAddressLastUntilItAnswers() throws IOException {
    AddressChooser chooser = new AddressChooser(BOTH_FAMILIES, () -> now);
    Endpoint dead = first(chooser);
    dead.failed();
    dead.replaced();

    now += Duration.ofHours(1).toNanos();
    first(chooser).failed();
    assertThat(List.of(first(chooser), first(chooser))).doesNotContain(dead);

    dead.connected();
    assertThat(first(chooser)).isSameAs(dead);
  }

  private static Endpoint first(AddressChooser chooser) throws IOException {
    return chooser.endpoints("shop", 80, BOTH_FAMILIES.overridesOf("shop")).getFirst();
  }
}
