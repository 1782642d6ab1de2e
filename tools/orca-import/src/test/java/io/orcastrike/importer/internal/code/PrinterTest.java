package io.orcastrike.importer.internal.code;

import static io.orcastrike.importer.internal.code.Expression.call;
import static io.orcastrike.importer.internal.code.Expression.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.orcastrike.importer.internal.code.Expression.Chain;
import io.orcastrike.importer.internal.code.Expression.Concatenation;
import io.orcastrike.importer.internal.code.Expression.Local;
import io.orcastrike.importer.internal.code.Expression.Numeral;
import io.orcastrike.importer.internal.code.Expression.Wrap;
import io.orcastrike.importer.internal.code.Expression.Wrapped;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PrinterTest {
  private final Printer printer = new Printer(new Scope());

  @Test
  void rejectsMethodNameThatIsCode() {
    assertThatIllegalArgumentException().isThrownBy(() -> call("a(); b"));
  }

  @Test
  void namesVariablesInOrderOfAppearance() {
    Local first = new Local("task id");
    Stream<Local> variables =
        Stream.of(
            first,
            new Local("task id"),
            first,
            new Local("user"),
            new Local("class"),
            new Local("7 */ up"),
            new Local("ö"));

    assertThat(variables.map(printer::print))
        .containsExactly(
            "taskId", "secondTaskId", "taskId", "secondUser", "valueclass", "value7Up", "value");
  }

  @Test
  void remembersSymbolsButNotTextThatNamesThem() {
    printer.print(Symbol.PATH.invoke("of", text("Files.readAllBytes(")));

    assertThat(printer.symbols()).containsExactly(Symbol.PATH);
  }

  @Test
  void parenthesizesConcatenationBeforeCall() {
    assertThat(printer.print(new Concatenation(text("a"), Symbol.TARGET).invoke("strip")))
        .isEqualTo("(\"a\" + target).strip()");
  }

  @Test
  void keepsTextWithinComment() {
    assertThat(printer.print(new Numeral(1, "*/ \\u002a/\n")))
        .isEqualTo("1 /* *&#47; \\\\u002a/\\n */");
  }

  @Test
  void breaksOnlyWhatIsTooLong() {
    String longer = "b".repeat(60);
    String longest = "c".repeat(90);

    assertThat(printer.print(post("a"))).isEqualTo("user.body(\"a\").post()");
    assertThat(printer.print(post(longer)))
        .isEqualTo("user\n    .body(\"%s\")\n    .post()", longer);
    assertThat(printer.print(post(longest)))
        .isEqualTo("user\n    .body(\n        \"%s\")\n    .post()", longest);
  }

  private static Expression post(String body) {
    return new Chain(
        Symbol.USER,
        List.of(call("body", new Wrapped(text(body), Wrap.IF_LONG)), call("post")),
        Wrap.IF_LONG);
  }
}
