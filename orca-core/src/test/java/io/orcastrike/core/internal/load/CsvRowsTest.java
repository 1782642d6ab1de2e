package io.orcastrike.core.internal.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.orcastrike.api.Row;
import io.orcastrike.api.UsageException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CsvRowsTest {

  @ParameterizedTest
  @ValueSource(strings = {"\n", "\r\n"})
  void readsRowsAfterHeader(String end) {
    List<Row> rows = read("name,age" + end + "ann,7" + end + "bob,8" + end);

    assertThat(rows)
        .containsExactly(row("name", "ann", "age", "7"), row("name", "bob", "age", "8"));
  }

  @ParameterizedTest
  @ValueSource(chars = {';', '\t', '|', ' ', '§'})
  void readsAnySeparator(char separator) {
    String text = "a_b\r\n1,50¢_\"x_y\"\r\n".replace('_', separator);
    Row expected = row("a", "1,50¢", "b", "x" + separator + "y");

    assertThat(read(text, separator)).containsExactly(expected);
    assertThat(read("sep=" + separator + "\r\n" + text)).containsExactly(expected);
  }

  @Test
  void countsLineThatNamesSeparator() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> read("\"sep=;\"\na;b\n1\n"))
        .withMessage("users.csv, line 3: expected 2 fields [a, b], found 1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"a;b\n1;2,5", "\n\"a\";\"b\"\n1;2,5", "a\tb\n1\t2,5", "a|b\n1|2,5"})
  void takesOnlySeparatorInHeaderInPlaceOfComma(String text) {
    assertThat(read(text)).containsExactly(row("a", "1", "b", "2,5"));
  }

  @Test
  void rejectsChosenSeparatorThatHeaderLacks() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> read("a\tb\n1\t2", ';'))
        .withMessageStartingWith("users.csv: the separator seems to be '\\t'");
  }

  @ParameterizedTest
  @ValueSource(strings = {"a;b|c;d\n1;2;3", "a;b, net;c\n1;2;3"})
  void suggestsSeparatorThatHeaderHas(String text) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> read(text))
        .withMessageContaining("the separator seems to be ';': use Feeder.csv(\"users.csv\", ';')");
  }

  @Test
  void acceptsOtherSeparatorsInNames() {
    assertThat(read("\"a;b\"\n1;2")).containsExactly(row("a;b", "1;2"));
    assertThat(read("a|b|c,d\n1,2")).containsExactly(row("a|b|c", "1", "d", "2"));
  }

  @Test
  void acceptsMissingFinalNewline() {
    assertThat(read("name\nann")).containsExactly(row("name", "ann"));
  }

  @Test
  void readsQuotedFieldsWithCommasQuotesAndLineBreaks() {
    assertThat(read("a,b\r\n\"x, \"\"y\"\"\r\nz\",\"\"\r\n"))
        .containsExactly(row("a", "x, \"y\"\r\nz", "b", ""));
  }

  @Test
  void preservesEmptyFieldsAndSpaces() {
    assertThat(read("a,b,c\n, x ,\n")).containsExactly(row("a", "", "b", " x ", "c", ""));
  }

  @Test
  void skipsBlankLines() {
    assertThat(read("\n\na,b\n\n1,2\n\n\n3,4\n\n"))
        .containsExactly(row("a", "1", "b", "2"), row("a", "3", "b", "4"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "a,b\r\n1,2\r\n,\r\n,\r\n",
        ";\n;\na;b\n;;;\n1;2\n;",
        "a,b\n  \n1,2\n , ",
        "\"a\",\"b\"\r\n\"\",\r\n\"1\",\"2\"\r\n\"\",\"\"\r\n",
        "a,b,,\n1,2,,\n"
      })
  void skipsRowsAndColumnsThatASpreadsheetLeavesEmpty(String text) {
    assertThat(read(text)).containsExactly(row("a", "1", "b", "2"));
  }

  @Test
  void keepsQuotedSpacesAndUnnamedValues() {
    assertThat(read("a,b\n\" \",\n")).containsExactly(row("a", " ", "b", ""));
    assertThat(read(",a\n0,x\n")).containsExactly(row("", "0", "a", "x"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"a, b\n1, \" 2,\"", "a  ; b \n1  ; \" 2,\" ", "\"a\", \"b\"\n\"1\", \" 2,\""})
  void dropsSpacesAroundValuesIfTheHeaderHasThem(String text) {
    assertThat(read(text)).containsExactly(row("a", "1", "b", " 2,"));
  }

  @Test
  void keepsColumnsThatDifferOnlyInSpacesOrCase() {
    assertThat(read("a, a,A\n1, 2,3")).containsExactly(row("a", "1", " a", " 2", "A", "3"));
  }

  @Test
  void saysThatTheFirstLineMayBeATitle() {
    String title = "; line 1 may be a title, but must be the header";
    assertThatIllegalArgumentException()
        .isThrownBy(() -> read("Customers\n\nname,city\nAnn,Rome"))
        .withMessage("users.csv, line 3: expected 1 field [Customers], found 2" + title);
    for (String text :
        List.of("Customers\nname;city\n", "Customers,\n,\nNAME,city", "Date,1\ncity,name")) {
      assertThatIllegalArgumentException()
          .isThrownBy(() -> read(text).getFirst().text("name"))
          .withMessageEndingWith(title);
    }
    assertThatIllegalArgumentException()
        .isThrownBy(() -> read("name\nDavid").getFirst().text("id"))
        .withMessage("users.csv, row 1 (line 2): unknown field \"id\"; available fields: [name]");
  }

  @ParameterizedTest
  @ValueSource(strings = {"\n", "\r\n", "\r"})
  void blamesTheTestForACellThatIsNoNumber(String end) {
    List<Row> rows = read("id,name" + end + ("17.0,Ann" + end).repeat(3_000) + ",Bob");

    assertThat(rows.getFirst().integer("id")).isEqualTo(17);
    assertThatExceptionOfType(UsageException.class)
        .isThrownBy(() -> rows.getLast().integer("id"))
        .withMessage("users.csv, row 3001 (line 3002): field \"id\" is not an integer: \"\"");
  }

  @Test
  void readsQuotedEmptyFieldAsRow() {
    assertThat(read("name\nx\n\"\"\n\ny\n"))
        .containsExactly(row("name", "x"), row("name", ""), row("name", "y"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "\n", "a,b", "a,b\n\n"})
  void returnsNoRowsForHeaderOnly(String text) {
    assertThat(read(text)).isEmpty();
  }

  @Test
  void reportsLineOfRowWithWrongFieldCount() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> read("a,b\n1,2\n\"x\ny\",2\n3\n"))
        .withMessage("users.csv, line 5: expected 2 fields [a, b], found 1");
  }

  @Test
  void reportsLineOfUnterminatedQuote() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> read("a\n1\n\"2\n3\n4"))
        .withMessage("users.csv, line 3: invalid CSV: Unclosed quoted field at end of input");
  }

  @Test
  void rejectsTextAfterClosingQuote() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> read("a\n\"1\"€\n"))
        .withMessage(
            "users.csv, line 2: invalid CSV: Unexpected character after closing quote: '€'");
  }

  @Test
  void rejectsTextAfterClosingQuoteInAPaddedFile() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> read("sep=,\na, b\n1, \"2\" x\n"))
        .withMessageStartingWith("users.csv, line 3: invalid CSV");
  }

  @Test
  void namesTheLineWhereTwoExportsWereJoined() {
    assertThat(read("a,b\nｱ,1")).containsExactly(row("a", "ｱ", "b", "1")); // same first byte
    assertThatIllegalArgumentException()
        .isThrownBy(() -> read("a,b\r\n1,2\r\n\uFEFFa,b\r\n3,4"))
        .withMessageStartingWith("users.csv, line 3: a byte order mark");
  }

  @Test
  void rejectsARowThatRepeatsTheHeader() {
    for (String header : List.of("user,password", "user, password", "\"user\",\"password\"")) {
      for (String repeated : List.of(header, "user,password", "User, Password")) {
        assertThatIllegalArgumentException()
            .isThrownBy(() -> read(header + "\nann,a1\nbob,b2\n" + repeated + "\ncy,c3"))
            .withMessageStartingWith("users.csv, line 4: the header is repeated");
      }
    }
  }

  @Test
  void keepsRowsThatOnlyResembleTheHeader() {
    assertThat(read("user,password\nuser,secret\nann,password\npassword,user\nTotal,3")).hasSize(4);
    assertThat(read("word\nword")).containsExactly(row("word", "word"));
    assertThat(read("word,\nword,")).containsExactly(row("word", "word"));
  }

  @Test
  void matchesANameDespiteANoBreakSpace() {
    assertThat(read("id\u00a0,b\n1,2").getFirst().text("id")).isEqualTo("1");
  }

  @Test
  void limitsTheLengthOfAField() {
    assertThat(read("a\n" + "x".repeat(16_000_000))).hasSize(1);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> read("a\n\"" + "x".repeat(17_000_000)))
        .withMessageStartingWith("users.csv, line 2: invalid CSV: an unclosed quote, or a field");
  }

  @Test
  void rejectsDuplicateColumnNames() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> read("\na,b,a\n1,2,3\n"))
        .withMessage("users.csv, line 2: duplicate field name \"a\"");
  }

  @Test
  void roundTripsValidCsv() {
    String alphabet = "ab,\"\n\r \u20ac;";
    for (long seed = 0; seed < 500; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      int fields = 1 + random.nextInt(4);
      StringBuilder text = new StringBuilder();
      List<Row> expected = new ArrayList<>();
      for (int i = 0; i < fields; i++) {
        text.append(i == 0 ? "" : ",").append("f").append(i);
      }
      for (int line = 0; line < random.nextInt(6); line++) {
        text.append(random.nextBoolean() ? "\n" : "\r\n");
        Map<String, String> row = new LinkedHashMap<>();
        for (int i = 0; i < fields; i++) {
          StringBuilder value = new StringBuilder("v");
          for (int j = random.nextInt(6); j > 0; j--) {
            value.append(alphabet.charAt(random.nextInt(alphabet.length())));
          }
          row.put("f" + i, value.toString());
          text.append(i == 0 ? "" : ",").append('"');
          text.append(value.toString().replace("\"", "\"\"")).append('"');
        }
        expected.add(new Row(row));
      }
      assertThat(read(text.toString())).as("seed %d", seed).isEqualTo(expected);
    }
  }

  @Test
  void failsOnlyWithClearMessageOnArbitraryInput() {
    String alphabet = "a, \"\n\r";
    for (long seed = 0; seed < 3_000; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      StringBuilder text = new StringBuilder();
      for (int i = random.nextInt(20); i > 0; i--) {
        text.append(alphabet.charAt(random.nextInt(alphabet.length())));
      }
      try {
        List.copyOf(read(text.toString()));
      } catch (IllegalArgumentException e) {
        assertThat(e).hasMessageContaining("users.csv, line ");
      }
    }
  }

  private static List<Row> read(String text) {
    return read(text, ',');
  }

  private static List<Row> read(String text, char separator) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    return CsvRows.of(new FileText("users.csv", bytes, bytes.length), separator, List.of());
  }

  private static Row row(String... namesAndValues) {
    Map<String, String> fields = new LinkedHashMap<>();
    for (int i = 0; i < namesAndValues.length; i += 2) {
      fields.put(namesAndValues[i], namesAndValues[i + 1]);
    }
    return new Row(fields);
  }
}
