package io.orcastrike.http.internal.cookie;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.http.internal.encoding.RequestAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CookieJarTest {
  private static final String SHOP = "https://www.shop.example";
  private static final String PLAIN = "http://www.shop.example";

  private Instant now = Instant.parse("2026-11-26T12:00:00Z");
  private final List<String> notes = new ArrayList<>();
  private final CookieJar jar = new CookieJar(() -> now);

  @Test
  void returnsCookiesUnchanged() {
    set("sid=abc; Max-Age=3600; Path=/; HttpOnly; SameSite=Lax", "q=\"1 2\"; Path=/", "e=; Path=/");

    assertThat(header("/")).isEqualTo("sid=abc; q=\"1 2\"; e=");
  }

  @Test
  void replacesACookieOfTheSameNameDomainAndPath() {
    set("a=1; Path=/", "a=2; Path=/", "a=3; Path=/x");

    assertThat(header("/")).isEqualTo("a=2");
    assertThat(header("/x/y?z=/")).isEqualTo("a=3; a=2");
  }

  @Test
  void rejectsCookiesThatBreakRulesOfTheirPrefix() {
    set("__Secure-a=1", "__secure-b=1", "__Host-c=1; Path=/", "__HOST-d=1; Secure");
    set("__Host-e=1; Secure; Path=/x", "__Host-f=1; Secure; Path=/; Domain=www.shop.example");
    set("__Secure-g=1; Secure; Domain=shop.example", "__Host-h=1; Secure; Path=/");

    assertThat(header("/x")).isEqualTo("__Secure-g=1; __Host-h=1");
  }

  @Test
  void countsOnlyTheNameAndTheValueTowardsTheLimit() {
    String attributes = "; Max-Age=600; Path=/; HTTPOnly; SameSite=Lax";
    String largest = "fits=" + "a".repeat(4_092);

    set(largest + attributes, "over=" + "a".repeat(4_093) + attributes);

    assertThat(header("/")).isEqualTo(largest);
  }

  @Test
  void ignoresCookieWhoseDefaultPathIsTooLong() {
    jar.store(
        RequestAddress.of(SHOP + "/a".repeat(CookieJar.MAX_LENGTH)), List.of("a=1"), notes::add);

    assertThat(jar.values(RequestAddress.of(SHOP).origin())).isEmpty();
  }

  @Test
  void prefersTheValueOfTheTargetToThatOfAnotherHost() {
    RequestAddress provider = RequestAddress.of("https://login.example/realm/form");
    jar.store(provider, List.of("sid=provider", "csrf=1"), notes::add);
    set("sid=shop; Path=/");

    assertThat(jar.values(RequestAddress.of(SHOP).origin()))
        .containsEntry("sid", "shop")
        .containsEntry("csrf", "1");
  }

  @Test
  void matchesWholePathSegments() {
    set("a=1; Path=/shop");

    assertThat(header("/shop")).isEqualTo("a=1");
    assertThat(header("/shop/cart")).isEqualTo("a=1");
    assertThat(header("/shopping")).isNull();
    assertThat(header("/")).isNull();
  }

  @Test
  void defaultsPathToRequestDirectory() {
    jar.store(
        RequestAddress.of(SHOP + "/account/login?next=/a/b/c"),
        List.of("a=1", "b=2; Path=relative"),
        notes::add);

    assertThat(header("/account/orders")).isEqualTo("a=1; b=2");
    assertThat(header("/")).isNull();
  }

  @Test
  void isHostOnlyWithoutDomainAttribute() {
    set(
        "own=1; Path=/",
        "all=2; Path=/; Domain=shop.example",
        "dot=3; Path=/; Domain=.Shop.Example");

    assertThat(jar.header(RequestAddress.of("https://api.shop.example/"), notes::add))
        .isEqualTo("all=2; dot=3");
    assertThat(jar.header(RequestAddress.of("https://shop.example/"), notes::add))
        .isEqualTo("all=2; dot=3");
    assertThat(jar.header(RequestAddress.of("https://evilshop.example/"), notes::add)).isNull();
  }

  @Test
  void rejectsForeignAndTopLevelDomains() {
    set("a=1; Domain=other.example", "b=2; Domain=example", "c=3; Domain=api.www.shop.example");

    assertThat(header("/")).isNull();
  }

  @ParameterizedTest
  @CsvSource({
    "co.uk, false",
    "shop.co.uk, true",
    "github.io, false",
    "any.ck, false",
    "www.ck, true",
    "xn--55qx5d.cn, false",
    "xn--o1ac.xn--90a3ac, false",
    "com., false",
    "shop.internal, true"
  })
  void sharesCookieUnlessDomainIsPublicSuffix(String domain, boolean isShared) {
    jar.store(
        RequestAddress.of("https://a." + domain), List.of("a=1; Domain=" + domain), notes::add);
    jar.store(RequestAddress.of("https://" + domain), List.of("b=2; Domain=" + domain), notes::add);

    assertThat(jar.header(RequestAddress.of("https://a." + domain), notes::add))
        .isEqualTo(isShared ? "a=1; b=2" : null);
    assertThat(jar.header(RequestAddress.of("https://" + domain), notes::add)).endsWith("b=2");
  }

  @Test
  void sendsSecureCookieOnlyOverTls() {
    set("a=1; Secure; Path=/");

    assertThat(header("/")).isEqualTo("a=1");
    assertThat(jar.header(RequestAddress.of(PLAIN), notes::add)).isNull();
    jar.store(RequestAddress.of(PLAIN + "/"), List.of("b=2; Secure; Path=/"), notes::add);
    assertThat(header("/")).isEqualTo("a=1");
  }

  @Test
  void saysWhySecureCookieIsNotSent() {
    set("a=1; Secure; Path=/", "b=2; Secure; Path=/elsewhere");
    jar.header(RequestAddress.of(PLAIN), notes::add);

    assertThat(notes)
        .containsExactly("cookie \"a\" not sent: it is Secure, and the request does not use https");
  }

  @Test
  void saysWhyCookiesAreDropped() {
    set("kept=1", "deleted=; Max-Age=0", "a=" + "x".repeat(CookieJar.MAX_LENGTH), "b");
    set("c=1; Domain=other.example", "__Host-d=1; Secure", "__Secure-e=1");
    jar.store(
        RequestAddress.of("http://shop.co.uk"),
        List.of("f=1; Domain=co.uk", "g=1; Secure"),
        notes::add);

    assertThat(notes)
        .containsExactly(
            "cookie \"a\" dropped: its name and value exceed 4,096 bytes",
            "cookie \"\" dropped: it has no name, or has control characters",
            "cookie \"c\" dropped: its Domain does not include www.shop.example",
            "cookie \"__Host-d\" dropped: its prefix requires Secure, Path=/ and no Domain",
            "cookie \"__Secure-e\" dropped: its prefix requires Secure",
            "cookie \"f\" dropped: its Domain is a public suffix",
            "cookie \"g\" dropped: it is Secure, and the request does not use https");
  }

  @Test
  void treatsLoopbackAsSecure() {
    for (String host : new String[] {"localhost:8080", "127.0.0.1:8080", "[::1]:8080"}) {
      RequestAddress address = RequestAddress.of("http://" + host);
      jar.clear();
      jar.store(address, List.of("a=1; Secure; Path=/", "b=2; Domain=localhost"), notes::add);

      assertThat(jar.header(address, notes::add)).startsWith("a=1");
    }
  }

  @Test
  void dropsExpiredCookie() {
    set("a=1; Max-Age=60", "b=2; Expires=Thu, 26 Nov 2026 12:02:00 GMT", "c=3");

    assertThat(header("/")).isEqualTo("a=1; b=2; c=3");
    now = now.plus(Duration.ofSeconds(61));
    assertThat(header("/")).isEqualTo("b=2; c=3");
    now = now.plus(Duration.ofSeconds(61));
    assertThat(header("/")).isEqualTo("c=3");
  }

  @Test
  void prefersMaxAgeOverExpires() {
    set("a=1; Max-Age=60; Expires=Thu, 01 Jan 1970 00:00:00 GMT");

    assertThat(header("/")).isEqualTo("a=1");
  }

  @Test
  void removesCookieWhenReplacedByExpiredOne() {
    set("a=1", "b=2", "c=3");
    set("a=; Max-Age=0", "b=; Expires=Thu, 01-Jan-1970 00:00:00 GMT", "c=; max-age=-1");

    assertThat(header("/")).isNull();
  }

  @Test
  void ignoresMalformedCookies() {
    set("", "novalue", "=x", "a\u0007=1", "a=1\u0000", "l=" + "x".repeat(CookieJar.MAX_LENGTH));

    assertThat(header("/")).isNull();
  }

  @Test
  void limitsNumberOfCookies() {
    for (int i = 0; i < 3 * CookieJar.MAX_COOKIES; i++) {
      set("c" + i + "=1");
    }

    assertThat(header("/").split("; ")).hasSize(CookieJar.MAX_COOKIES);
  }

  private void set(String... cookies) {
    jar.store(RequestAddress.of(SHOP + "/"), List.of(cookies), notes::add);
  }

  private String header(String path) {
    return jar.header(RequestAddress.of(SHOP + path), notes::add);
  }
}
