package io.orcastrike.api.internal;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class QueryKeysTest {
  private static final String KEY = "Qm7xT2vL" + "p9RkZw4HcYd8NbFs";

  @ParameterizedTest
  @ValueSource(
      strings = {
        KEY,
        "5f1c9be07d42a6c3815e94d0b7aa21c6",
        "Zy98Xw76Vu54Ts32",
        "550e8400-e29b-41d4-a716-446655440000",
        "4%2F0AX4XfWh7-kq_9Zr2LmP0sVt",
        "n3Qz%2Bk8Lw%2FfT1yHc5Rb0uXg%3D%3D",
        "acme-live-1234567890-1234567890123-" + KEY,
        "https%3A%2F%2Fshop%2Fback%3Fcode%3D" + KEY,
        "/back?code=" + KEY
      })
  void masksARandomValueWhateverItsName(String value) {
    assertThat(mask("GET /a?page=2&v=" + value + "&sort=name HTTP/1.1"))
        .isEqualTo("GET /a?page=2&v=***&sort=name HTTP/1.1");
    assertThat(Tokens.maskName("GET /a?code=" + value, same -> same)).isEqualTo("GET /a?code=***");
    assertThat(SecretNames.masked("url", "https://shop/a?fileName=" + value))
        .isEqualTo("https://shop/a?fileName=***");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "B08N5WRWNW",
        "dQw4w9WgXcQ",
        "B08N5WRWNW,B07XJ8C8F5,B09G9FPHY6",
        "1541815603606036480",
        "wireless+noise+cancelling+headphones",
        "Donaudampfschifffahrtsgesellschaft",
        "usb%20c%20hub%204k%2060hz%20100w",
        "%E6%97%A0%E7%BA%BF%E8%80%B3%E6%9C%BA%E9%99%8D%E5%99%AA",
        "2026-01-15T10%3A30%3A00.000Z",
        "20260115T103000Z",
        "2026-01-15/2026-02-15",
        "samsung-galaxy-s24-5g-256gb",
        "rtx-4090-24gb-gddr6x-pcie4-x16",
        "ORD2026011500001234",
        "created_at_descending",
        "-createdAt,lastModifiedBy",
        "getUserByIdAndName",
        "shippingAddressLine2",
        "zh-Hant-TW,en-US",
        "AWS4-HMAC-SHA256",
        "ann.miller42%40example.com",
        "52.5200066,13.404954",
        "https%3A%2F%2Fshop.example%2Foauth2%2Fcallback",
        "{id}"
      })
  void keepsAReadableValue(String value) {
    assertThat(mask("GET /a?q=" + value)).isEqualTo("GET /a?q=" + value);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "<a href=\"/a?b=1&amp;sig=§&amp;c=2\">",
        "{\"url\":\"https://s3/a?b=1\\u0026X-Amz-Signature=§\\u0026c=2\"}",
        "{\"url\":\"/a?sig\\u003d§\"}",
        "Location: /back?code=§#top\n",
        "WebSocket /chat?ticket=§ on ws://shop",
        "/download?§",
        "/a?token=§&sig=§"
      })
  void findsAQueryInAnyText(String text) {
    assertThat(mask(text.replace("§", KEY))).isEqualTo(text.replace("§", "***"));
  }

  @Test
  void masksALongKeyByItsName() {
    assertThat(mask("/a?key=correcthorsebattery /a?key=blue /a?key={nameOfALongPlaceholder}"))
        .isEqualTo("/a?key=*** /a?key=blue /a?key={nameOfALongPlaceholder}");
  }

  @Test
  void keepsAnIdOutsideOfAQuery() {
    String text = "/orders/§?a=1 {\"id\":\"§\"} why? id=§".replace("§", KEY);

    assertThat(mask(text)).isEqualTo(text);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "0123456789abcdef",
        "0123456789abcdefghijklmnopqrstuvwxyz",
        "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567",
        "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_"
      })
  void missesFewerThanOneIn200KeysOf32Characters(String alphabet) {
    Random random = new Random(1);
    Stream<String> keys =
        Stream.generate(
            () ->
                random
                    .ints(32, 0, alphabet.length())
                    .mapToObj(at -> alphabet.substring(at, at + 1))
                    .collect(joining()));

    assertThat(keys.limit(2_000).filter(key -> mask("/?a=" + key).contains(key)))
        .hasSizeLessThan(10);
  }

  @ParameterizedTest
  @ValueSource(strings = {"?", "?a", "a", "1", "a=", "&", "a-", "%25"})
  @Timeout(30)
  void copesWithALongQuery(String piece) {
    assertThat(mask("/?" + piece.repeat(100_000) + " x")).endsWith(" x");
  }

  private static String mask(String text) {
    return Tokens.mask(text, same -> same, List.of());
  }
}
