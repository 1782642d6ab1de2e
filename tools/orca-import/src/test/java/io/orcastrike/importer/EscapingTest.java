package io.orcastrike.importer;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.importer.internal.code.Escaping;
import io.orcastrike.importer.internal.code.Expression.JsonBlock;
import io.orcastrike.importer.internal.code.Expression.Text;
import io.orcastrike.importer.internal.code.Printer;
import io.orcastrike.importer.internal.code.Scope;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The compiler decides what a literal means and where a comment ends. */
class EscapingTest {
  private static final long SEED = Long.getLong("seed", 1);
  private static final int TEXTS = 2_000;

  private static final List<String> PIECES =
      List.of(
          ("\\|\\|\"|\"\"\"|u|u0022|u000a|*|/| |\n"
                  + "|\r"
                  + "|\f|\0|\032|\u2028|\ud800|\udc00|🐋|\udb40\udc41|"
                  + "x".repeat(70)
                  + ",")
              .split("\\|", -1));

  @Test
  void compilerReadsAnyTextBackFromLiteralsAndNoneFromComments() throws IOException {
    Random random = new Random(SEED);
    Printer printer = new Printer(new Scope());
    StringBuilder members = new StringBuilder();
    List<String> expected = new ArrayList<>();
    for (int i = 0; i < TEXTS; i++) {
      String text = random.ints(5, 0, PIECES.size()).mapToObj(PIECES::get).collect(joining());
      String json = "{\"" + text + "}";
      members
          .append(Escaping.lineComments(text + " code"))
          .append(Escaping.javadoc(text + " code"))
          .append("String text%s = %s;\n".formatted(i, printer.print(new Text(text))))
          .append("String json%s = %s;\n".formatted(i, printer.print(new JsonBlock(json))));
      expected.addAll(List.of(text, json));
    }
    expected.replaceAll(text -> text.replaceAll("\\p{Cs}", "\uFFFD"));

    String source = "class A {\n" + members.toString().indent(2) + "}";
    assertThat(ParsedSource.of(List.of(source)).getFirst().texts())
        .as("seed %s", SEED)
        .isEqualTo(expected);
    assertThat(source).doesNotContainPattern("[\\p{Cc}\\p{Cf}\\p{Zl}&&[^\n]]");
  }
}
