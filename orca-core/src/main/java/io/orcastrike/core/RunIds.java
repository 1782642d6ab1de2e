package io.orcastrike.core;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.concurrent.ThreadLocalRandom;

/** Generates run ids from a sortable timestamp and random digits. */
final class RunIds {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss", Locale.ROOT).withZone(ZoneOffset.UTC);

  private RunIds() {}

  static String at(Instant time) {
    return String.format(
        Locale.ROOT, "%s-%04x", TIME.format(time), ThreadLocalRandom.current().nextInt(1 << 16));
  }
}
