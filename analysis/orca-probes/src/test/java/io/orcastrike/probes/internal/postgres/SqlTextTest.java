package io.orcastrike.probes.internal.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SqlTextTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          select a1, "b'2" from t_1 where c=$1                 | select a1, "b'2" from t_1 where c=?
          select 'it''s', a, E'x', b, U&'y', c, X'1f'          | select ?, a, ?, b, ?, c, ?
          select 1.5e-3 + .5 * 0x1F - 1_000                    | select ? + ? * ? - ?
          select $$a'b$$ + $t$ $$ $t$ + a$b$                   | select ? + ? + a$b$
          /* a /* 'b */ c */ select a/*traceparent='1'*/from t | select a from t
          select '--', a, '/*', b -- token                     | select ?, a, ?, b
          select a from t where b in ( $1, $2,$3 )             | select a from t where b in (?)
          select a from t where b in ($1 /*, ... */)           | select a from t where b in (?)
          select array[$1::int, $2::int]                       | select array[?::int]
          insert into t values ($1, now()), ($2, now())        | insert into t values (?, now())
          select a, 'x\\' secret ', b                          | select a, …
          select a, 'secret                                    | select a, …
          select a, $q$secret                                  | select a, …
          select a /* secret                                   | select a
          (select 1) union (select 2)                          | (select ?) union (select ?)
          """)
  void removesLiteralsAndComments(String sql, String text) {
    assertThat(SqlText.of(sql)).isEqualTo(new SqlText(text, true));
  }

  @Test
  void keepsOnlyFirstWordOfUtilityStatement() {
    assertThat(SqlText.of("/* a */ set app.token = secret")).isEqualTo(new SqlText("SET …", false));
  }

  @Test
  void removesControlAndFormatCharactersFromNames() {
    assertThat(SqlText.of("select a as \"b\u202e\u001bc\",\nd\u2066e from t").text())
        .isEqualTo("select a as \"bc\", de from t");
  }

  @Test
  void takesVeryLongStatements() {
    String wide = "select " + "a, ".repeat(10_000);

    assertThat(SqlText.of("select a in (" + "$1, ".repeat(10_000) + "$2)").text())
        .isEqualTo("select a in (?)");
    assertThat(SqlText.of("values " + "(1, 'a'), ".repeat(5_000) + "(2, 'b')").text())
        .isEqualTo("values (?)");
    assertThat(SqlText.of(wide + "b").text())
        .hasSize(8_000)
        .isNotEqualTo(SqlText.of(wide + "c").text());
  }
}
