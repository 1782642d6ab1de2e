package io.orcastrike.redis;

import org.junit.jupiter.api.Test;

class RedisProgramTest {
  /** All modules choose their Redis in the same way, so the build prints it only here. */
  @Test
  void findsRedisAndPrintsItsSource() {
    System.out.println(
        switch (RedisProgram.all().getFirst()) {
          case RedisImage image -> "Redis for tests: Testcontainers, " + image.name();
          case RedisBinary binary -> "Redis for tests: fallback, " + binary.file();
        });
  }
}
