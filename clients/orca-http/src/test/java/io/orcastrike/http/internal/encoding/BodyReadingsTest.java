package io.orcastrike.http.internal.encoding;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.ref.WeakReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BodyReadingsTest {
  private final BodyReadings readings = new BodyReadings();

  @Test
  void sharesEachKindOfReading() {
    // A garbage collection may come between two calls, but not in every attempt.
    assertThat(IntStream.range(0, 10).boxed())
        .anyMatch(
            _ -> {
              Object first = readings.of(Object.class, Object::new);
              return readings.of(String.class, () -> "text").equals("text")
                  && readings.of(Object.class, Object::new) == first;
            });
  }

  @Test
  void keepsNoReadingAlive() {
    WeakReference<Object> page = new WeakReference<>(readings.of(Object.class, Object::new));

    System.gc();

    assertThat(page.get()).isNull();
    assertThat(readings.of(Object.class, () -> "again")).isEqualTo("again");
  }
}
