package io.orcastrike.http.internal.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ProxyBypassTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ''                | acme.com          | false
          *                 | acme.com          | true
          acme.com          | acme.com          | true
          acme.com          | www.acme.com.     | true
          acme.com          | notacme.com       | false
          acme.com          | acme.com.example  | false
          .ACME.com.        | acme.com          | true
          *.acme.com        | www.acme.com      | true
          a, b c,,          | c                 | true
          acme.com:8080     | acme.com:8080     | true
          acme.com:8080     | acme.com          | false
          localhost         | 127.0.0.1         | false
          127.0.0.1         | localhost         | false
          10.0.0.1          | 10.0.0.1          | true
          0.0.1             | 10.0.0.1          | false
          172.16.0.0/12     | 172.31.255.255    | true
          172.16.0.0/12     | 172.32.0.0        | false
          0.0.0.0/0         | [::1]             | false
          ::1               | [0:0:0:0:0:0:0:1] | true
          [::1]:81          | [::1]:81          | true
          fd00::/8          | [fd12::7]         | true
          fd00::/8          | [fe80::7]         | false
          """)
  void matchesNamesAddressesAndRanges(String list, String authority, boolean isDirect) {
    assertThat(new ProxyBypass(list).includes(Origin.of("http", authority))).isEqualTo(isDirect);
  }

  @ParameterizedTest
  @ValueSource(strings = {"10.*", "10.0.0.0/33", "acme.com/8", "http://acme.com", "a|b", "a:0"})
  void namesAnInvalidEntry(String entry) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new ProxyBypass("localhost," + entry))
        .withMessageEndingWith("was \"%s\"", entry);
  }
}
