package io.orcastrike.http.internal.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the origin of a URL. */
class OriginTest {
  @ParameterizedTest
  @CsvSource({
    "http, shop, shop, shop:80",
    "http, Shop:80, shop, shop:80",
    "http, shop:, shop, shop:80",
    "http, shop:8080, shop:8080, shop:8080",
    "HTTPS, shop, shop, shop:443",
    "https, shop:80, shop:80, shop:80",
    "http, my_shop:8080, my_shop:8080, my_shop:8080",
    "http, Caf\u00e9.example, xn--caf-dma.example, xn--caf-dma.example:80",
    "http, [::1]:8080, [::1]:8080, [::1]:8080",
    "http, [::1], [::1], [::1]:80"
  })
  void parsesUrl(String scheme, String authority, String host, String text) {
    Origin origin = Origin.of(scheme, authority);
    assertThat(origin.authority()).isEqualTo(host);
    assertThat(origin).hasToString(text);
  }

  @Test
  void limitsNameTo253Characters() {
    String name = "a.".repeat(126) + "a";
    assertThat(Origin.of("http", name).host()).isEqualTo(name);
    for (String host : List.of("a." + name, "a.".repeat(30_000), "[" + ":".repeat(99) + "]")) {
      assertThatThrownBy(() -> Origin.of("http", host)).hasMessageContaining("must have a host");
    }
  }

  @Test
  void limitsLabelTo63Characters() {
    String label = "a".repeat(63);
    assertThat(Origin.of("http", label + "." + label).host()).isEqualTo(label + "." + label);
    assertThatThrownBy(() -> Origin.of("http", label + "a.shop"))
        .hasMessageContaining("must have a host");
    assertThatThrownBy(() -> Origin.of("http", "shop.a" + label))
        .hasMessageContaining("must have a host");
  }

  @Test
  void equalsEquivalentOrigin() {
    assertThat(Origin.of("http", "SHOP"))
        .isEqualTo(Origin.of("http", "shop:80"))
        .isNotEqualTo(Origin.of("https", "shop:80"));
  }

  @ParameterizedTest
  @CsvSource({
    "ftp, shop, must start with http:// or https://",
    ", shop, must start with http:// or https://",
    "http, '', must have a host",
    "http, ':80', must have a host",
    "http, a b, must have a host",
    "http, a..b, must have a host",
    "http, a%00, must have a host",
    "http, [shop], must have a host",
    "http, shop:x, must have a host",
    "http, shop:0, port must be 1 to 65535",
    "http, shop:70000, port must be 1 to 65535"
  })
  void rejectsInvalidOrigin(String scheme, String authority, String message) {
    assertThatThrownBy(() -> Origin.of(scheme, authority))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(message);
  }
}
