package io.orcastrike.api.internal;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/** Converts between the durations of the API and the numbers that are stored and shown. */
public final class Durations {
  private Durations() {}

  public static Duration ofMicros(long micros) {
    return Duration.of(micros, ChronoUnit.MICROS);
  }

  public static Optional<Duration> ofMicros(OptionalLong micros) {
    return micros.stream().mapToObj(Durations::ofMicros).findAny();
  }

  public static Duration ofSeconds(double seconds) {
    return Duration.ofNanos(Math.round(seconds * 1e9));
  }

  public static long micros(Duration time) {
    return TimeUnit.MICROSECONDS.convert(time);
  }

  public static double seconds(Duration time) {
    return TimeUnit.NANOSECONDS.convert(time) / 1e9;
  }
}
