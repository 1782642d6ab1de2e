package io.orcastrike.redis;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.lettuce.core.RedisClient;
import java.io.IOException;
import java.io.InputStream;
import org.junit.jupiter.api.Test;

/**
 * Quarkus 3.33 chooses Netty 4.1, and leaves the choice of Lettuce to Orca. The other tests here
 * run that Lettuce on Netty 4.2, and Spring Boot chooses both libraries.
 */
class LettuceVersionTest {
  @Test
  void needsOnlyNetty41() throws IOException {
    try (InputStream pom =
        RedisClient.class.getResourceAsStream("/META-INF/maven/io.lettuce/lettuce-core/pom.xml")) {
      assertThat(pom).as("Lettuce's POM").isNotNull();
      assertThat(new String(pom.readAllBytes(), UTF_8))
          .containsPattern("<artifactId>netty-common</artifactId>\\s*<version>4\\.1\\.");
    }
  }
}
