package io.orcastrike.api.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AddressesTest {

  @ParameterizedTest
  @CsvSource({
    "https://shop:8443/metrics, https://shop:8443/metrics, ''",
    "http://ann:s3cret@shop/x?key=s3cret, http://***@shop/x, ?***",
    "http://[::1]:80/x?mail=ann@shop&key=s3cret, http://[::1]:80/x, ?***",
    "http://shop#key=s3cret, http://shop, #***",
    "elasticsearch:https://ann:s3cret@es, elasticsearch:https://***@es, ''",
    "ann:s3cret@shop, ***@shop, ''",
    "file:///jobs/shop@2/repository, file:///jobs/shop@2/repository, ''",
    "file:/jobs/shop@2, file:/jobs/shop@2, ''",
    "https://repo.example/feed@Release/v1, https://repo.example/feed@Release/v1, ''",
    "/mail/ann@shop?key=s3cret, /mail/ann@shop, ?***",
    "'', '', ''"
  })
  void hidesLoginQueryAndFragment(String address, String shown, String mark) {
    assertThat(Addresses.shown(address)).isEqualTo(shown);
    assertThat(Addresses.rejected(address)).isEqualTo(shown + mark);
  }

  @Test
  void hidesPasswordThatIsNotEncoded() {
    List<String> delimiters = List.of("", "/", "//", "?", "#", "@", ":", " ", "\n", "%", ",");
    for (String start : List.of("https://ann:", "redis://:", "//ann:", "ann:")) {
      for (String first : delimiters) {
        for (String second : delimiters) {
          String address = start + "s3" + first + "s3" + second + "s3@shop:80/x?key=s3";
          if (!address.startsWith("ann:s3://")) { // that is a scheme
            assertThat(Addresses.rejected(address)).as(address).doesNotContain("s3");
          }
        }
      }
    }
  }

  @Test
  void masksLoginsInText() {
    assertThat(Addresses.maskLogins("from http://ann:s3@cret@a/b@c to https://token@d, ann@e"))
        .isEqualTo("from http://***@a/b@c to https://***@d, ann@e");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          http://ann:s3@c#ret@proxy:3128/@me?a=1 | http://***@proxy:3128/@me?a=1
          http://ann:s3/c ret@proxy              | http://***@proxy
          redis://a:1,redis://:secret@b:2        | redis://a:1,redis://***@b:2
          jdbc:mysql://db/x?password=secret&a=1  | jdbc:mysql://db/x?password=***&a=1
          jdbc:sqlserver://db;keyPassword=x;a=1  | jdbc:sqlserver://db;keyPassword=***;a=1
          jdbc:sqlserver://db;password=p@s&s;a=1 | jdbc:sqlserver://db;password=***;a=1
          jdbc:sqlserver://db;password={p;s};a=1 | jdbc:sqlserver://db;password=***;a=1
          jdbc:mysql://db:1?password=p@s;s&a=1   | jdbc:mysql://db:1?password=***&a=1
          jdbc:hive2://db/x;UID=ann;PWD=s;a=1    | jdbc:hive2://db/x;UID=ann;PWD=***;a=1
          jdbc:snowflake://db?pwd=s&a=1          | jdbc:snowflake://db?pwd=***&a=1
          jdbc:oracle:thin:ann/secret@db:1521:x  | jdbc:oracle:thin:***@db:1521:x
          jdbc:oracle:oci:ann/"p@s"@tcps://db/x  | jdbc:oracle:oci:***@tcps://db/x
          """)
  void masksPasswordsInAParameter(String value, String masked) {
    assertThat(Addresses.maskPasswords(value)).isEqualTo(masked);
    assertThat(Addresses.credentials(masked)).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ann@shop",
        "http://shop:80/@ann?to=a@b",
        "http://[::1]/@ann",
        "jdbc:oracle:thin:@//db/x"
      })
  void keepsAParameterWithoutPassword(String value) {
    assertThat(Addresses.maskPasswords(value)).isEqualTo(value);
  }

  @Test
  void masksKeysButNotTokensOfPages() {
    assertThat(
            Addresses.maskPasswords(
                "http://a/?apiKey=x&access_token=y&refresh_token=z&pageToken=3"))
        .isEqualTo("http://a/?apiKey=***&access_token=***&refresh_token=***&pageToken=3");
  }
}
