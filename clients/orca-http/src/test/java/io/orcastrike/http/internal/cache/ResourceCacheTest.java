package io.orcastrike.http.internal.cache;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.http.internal.encoding.RequestAddress;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The expected lifetimes follow section 4.2 of RFC 9111. */
class ResourceCacheTest {
  private static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");
  private static final RequestAddress LOGO = RequestAddress.of("http://shop.example/logo");

  private final ResourceCache cache = new ResourceCache();

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
           60 | 200 | Cache-Control: private, Max-Age="60", no-transform, s-maxage=5
           60 | 200 | Cache-Control: no-cache="Set-Cookie, X" & Cache-Control: max-age=60
           60 | 200 | Cache-Control: max-age=60 & Expires: 0 & Pragma: no-cache
           40 | 200 | Cache-Control: max-age=60 & Age: 20
           30 | 200 | Cache-Control: max-age=60 & Date: Thu, 01 Jan 2026 11:59:30 GMT
            0 | 200 | Cache-Control: max-age=60, no-cache
            0 | 200 | Cache-Control: max-age=x
           60 | 200 | Expires: Thu, 01 Jan 2026 12:01:00 GMT
           60 | 200 | Expires: Thursday, 01-Jan-26 13:01:00 GMT & Date: Thu Jan  1 13:00:00 2026
            0 | 200 | Expires: -1 & Last-Modified: Thu, 01 Jan 2026 11:00:00 GMT
          360 | 200 | Last-Modified: Thu, 01 Jan 2026 11:00:00 GMT
            0 | 302 | Last-Modified: Thu, 01 Jan 2026 11:00:00 GMT
            0 | 200 | ETag: "a"
          """)
  void staysFreshForItsLifetime(int seconds, int status, String head) {
    StoredResponse response = response(status, head);

    assertThat(response.isFresh(NOW.plusSeconds(seconds))).isFalse();
    assertThat(seconds == 0 || response.isFresh(NOW.plusSeconds(seconds - 1L))).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"200, Cache-Control: no-store", "200, Vary: *", "500, Cache-Control: max-age=60"})
  void forgetsWhatMustNotBeStored(int status, String head) {
    cache.put(LOGO, response(200, "ETag: a"));
    cache.put(LOGO, response(status, head));

    assertThat(cache.get(LOGO, null)).isNull();
  }

  @Test
  void validatesByTagAndDate() {
    List<String> sent = new ArrayList<>();
    response(200, "ETag: a & Last-Modified: b")
        .conditions((name, value) -> sent.add(name + ": " + value));

    assertThat(sent).containsExactly("If-None-Match: a", "If-Modified-Since: b");
  }

  @Test
  void evictsOldestEntry() {
    StoredResponse response = response(200, "ETag: a");
    for (int i = 0; i <= ResourceCache.MAX_ENTRIES; i++) {
      cache.put(LOGO.resolve("/" + i), response);
    }

    assertThat(cache.get(LOGO.resolve("/0"), null)).isNull();
    assertThat(cache.get(LOGO.resolve("/1"), null)).isSameAs(response);
  }

  @Test
  void evictsOldestEntryWhenHeadersAreLarge() {
    StoredResponse response =
        response(200, "ETag: " + "a".repeat(ResourceCache.MAX_CHARACTERS / 3));
    List.of("/0", "/1", "/1", "/2").forEach(path -> cache.put(LOGO.resolve(path), response));

    assertThat(cache.get(LOGO.resolve("/0"), null)).isNull();
    assertThat(cache.get(LOGO.resolve("/1"), null)).isSameAs(response);
  }

  private static StoredResponse response(int status, String head) {
    return new StoredResponse(
        status,
        name ->
            Stream.of(head.split(" & "))
                .filter(line -> line.startsWith(name + ": "))
                .map(line -> line.substring(name.length() + 2))
                .toList(),
        null,
        null,
        NOW);
  }
}
