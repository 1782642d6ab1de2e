package io.orcastrike.probes;

import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** This module lacks the driver. The command line's tests read a real server. */
class PostgresProbeTest {
  @Test
  void namesMissingDriver() {
    assertThatIllegalStateException()
        .isThrownBy(() -> PostgresProbe.of("jdbc:postgresql://[::1]:5432,db/shop?ssl&user=a%20b"))
        .withMessageContaining("org.postgresql:postgresql");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "jdbc:mysql://db/shop?password=s3cret",
        "postgres://ann:s3cret@db/shop",
        "jdbc:postgresql://ann:s3cret@db/shop",
        "jdbc:postgresql://db/shop;password=s3cret",
        "jdbc:postgresql://db/shop?user=ann;password=s3cret",
        "jdbc:postgresql://db/shop?sslmode=require?password=s3cret",
        "jdbc:postgresql://db/shop?password=s3cret%"
      })
  void rejectsMalformedUrlWithoutQuotingIt(String url) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> PostgresProbe.of(url))
        .withMessageContaining("jdbc:postgresql://HOST:PORT/DATABASE")
        .withMessageNotContaining("s3cret");
  }
}
