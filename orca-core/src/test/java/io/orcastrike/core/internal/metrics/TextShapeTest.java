package io.orcastrike.core.internal.metrics;

import static java.time.ZoneOffset.UTC;
import static java.time.format.DateTimeFormatter.RFC_1123_DATE_TIME;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TextShapeTest {
  private final Random random = new Random(1);

  @Test
  void ignoresIdsNumbersAndTimes() {
    Map<String, Supplier<Object>> kinds =
        Map.of(
            "UUID", () -> new UUID(random.nextLong(), random.nextLong()),
            "hex", () -> HexFormat.of().formatHex(bytes(4)),
            "prefixed", () -> "req_" + HexFormat.of().withUpperCase().formatHex(bytes(8)),
            "Base64", () -> Base64.getEncoder().encodeToString(bytes(16)),
            "escaped", () -> Base64.getEncoder().encodeToString(bytes(40)).replace("/", "\\/"),
            "numbers", () -> "%,d of %s".formatted(random.nextInt() >> 12, random.nextGaussian()),
            "ISO", this::instant,
            "HTTP", () -> RFC_1123_DATE_TIME.format(instant().atZone(UTC)),
            "Whitelabel",
                () ->
                    String.format(Locale.US, "%ta %<tb %<td %<tT UTC %<tY", instant().atZone(UTC)));

    // About one random word in a thousand looks like a name.
    kinds.forEach(
        (kind, id) ->
            assertThat(
                    Stream.generate(
                            () -> "{\"trace\":\"%s\",\"title\":\"Busy\"}".formatted(id.get()))
                        .limit(500)
                        .collect(groupingBy(TextShape::of, counting()))
                        .values())
                .as(kind)
                .anyMatch(count -> count >= (kind.equals("Base64") ? 495 : 500)));
  }

  @ParameterizedTest
  @CsvSource({
    "cache is still loading, too many connections",
    "502 Bad Gateway nginx/1.27.0, 502 Bad Gateway cloudflare",
    "java.sql.SQLException, java.sql.SQLTimeoutException",
    "SSLHandshakeException, NullPointerException",
    "E17_OUT_OF_STOCK, E18_CARD_DECLINED",
    "error=timeout&id=5, error=refused&id=5",
    "https://acme.com/problems/out-of-credit, https://acme.com/problems/sold-out",
    "Database error ORA-00001, Database error ORA-12516",
    "SQLSTATE[53300], SQLSTATE[57P03]",
    "SQL state: 08001, SQL state: 40001",
    "ERROR 1040 (08004), ERROR 1213 (08004)",
    "{\"code\": 1042}, {\"code\": 1043}",
    "{\"errorCode\":\"E1042\"}, {\"errorCode\":\"E1043\"}",
    "<faultcode>soap:Server.17</faultcode>, <faultcode>soap:Server.18</faultcode>",
    "订单17不存在, 库存17不足",
    "\\u8ba2\\u5355, \\u5e93\\u5b58"
  })
  void tellsWordsApart(String one, String other) {
    assertThat(TextShape.of(one)).isNotEqualTo(TextShape.of(other));
  }

  @ParameterizedTest
  @CsvSource({
    "ORA-00001 for ORDER-12345, ORA-00001 for ORDER-12346",
    "FLORA-12345, FLORA-12346",
    "no such promo code 4711, no such promo code 4712",
    "{\"zipCode\":\"10115\"}, {\"zipCode\":\"80331\"}",
    "{\"code\":\"4bf92f3577b34da6\"}, {\"code\":\"00f067aa0ba902b7\"}"
  })
  void takesNoIdForAnErrorCode(String one, String other) {
    assertThat(TextShape.of(one)).isEqualTo(TextShape.of(other));
  }

  @Test
  void ignoresWhereALongTextWasCut() {
    String trace = " at com.acme.Shop.pay(Shop.java:42)".repeat(100);

    assertThat(TextShape.of(("order 7" + trace).substring(0, 3_000)))
        .isEqualTo(TextShape.of(("order 7000000" + trace).substring(0, 3_000)));
  }

  private Instant instant() {
    return Instant.ofEpochMilli(random.nextLong(1L << 41));
  }

  private byte[] bytes(int length) {
    byte[] bytes = new byte[length];
    random.nextBytes(bytes);
    return bytes;
  }
}
