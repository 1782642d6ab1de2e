package io.orcastrike.http.internal.encoding;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** URLs are resolved as in browsers. */
class RequestAddressTest {
  private static final RequestAddress BASE = RequestAddress.of("http://shop.example/a/b?q=1");

  @ParameterizedTest
  @CsvSource({
    "/c, http://shop.example/c",
    "c, http://shop.example/a/c",
    "./c, http://shop.example/a/c",
    "../c?d=1#e, http://shop.example/c?d=1",
    "../../../up, http://shop.example/up",
    "/x/%2E%2e/up/., http://shop.example/up/",
    "..\\up, http://shop.example/up",
    "?page=2, http://shop.example/a/b?page=2",
    "#top, http://shop.example/a/b?q=1",
    "//other.example:8080, http://other.example:8080/",
    "HTTPS://Other.Example:443/x?y=/../z, https://other.example/x?y=/../z",
    "http://my_shop:8080/, http://my_shop:8080/",
    "' /x y ', http://shop.example/x%20y",
    "/items[1]?a[]=1, http://shop.example/items[1]?a[]=1",
    "/100%, http://shop.example/100%",
    "/100%25, http://shop.example/100%25"
  })
  void resolvesLocation(String location, String url) {
    RequestAddress to = BASE.resolve(location);

    assertThat(to.origin().scheme() + "://" + to.origin().authority() + to.target()).isEqualTo(url);
    assertThat(to.uri()).isNotNull();
  }

  @Test
  void preservesLocationBytes() {
    String utf8 = new String("/caf\u00e9?\u00fc".getBytes(UTF_8), ISO_8859_1);

    assertThat(BASE.resolve(utf8).target()).isEqualTo("/caf%C3%A9?%C3%BC");
    assertThat(BASE.resolve("/caf\u00e9").target()).isEqualTo("/caf%E9");
    assertThat(BASE.resolve(utf8.replace("/", "//")).origin().host()).isEqualTo("xn--caf-dma");
  }

  @Test
  void encodesUserSuppliedUrlAsUtf8() {
    assertThat(RequestAddress.of("https://caf\u00e9.example/gr\u00fcn"))
        .isEqualTo(RequestAddress.of("https://xn--caf-dma.example/gr%C3%BCn"));
  }

  @Test
  void convertsToUri() {
    assertThat(BASE.resolve("/items[1]/100%?a[]=1%").uri())
        .hasToString("http://shop.example/items%5B1%5D/100%25?a[]=1%25");
  }

  @ParameterizedTest
  @ValueSource(strings = {"ftp://x/", "mailto:x", "http://", "http://a b/", "http:///x", "http:x"})
  void rejectsNonHttpUrl(String location) {
    assertThatThrownBy(() -> BASE.resolve(location))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageStartingWith("URL must ");
  }

  @ParameterizedTest
  @CsvSource({
    "http://ann:s3cret@h/x?key=s3cret, http://***@h/x",
    "//ann:s3/cret@h, //***@h",
    "ann:s3cret@h, ***@h",
    "/mail/ann@h#s3cret, /mail/ann@h"
  })
  void masksSecretsWhenDisplayed(String url, String shown) {
    assertThat(RequestAddress.shown(url)).isEqualTo('"' + shown + '"');
  }
}
