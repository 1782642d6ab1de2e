package io.orcastrike.report.internal.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import org.junit.jupiter.api.Test;

class HtmlWriterTest {
  @Test
  void escapesTextAndAttributes() {
    String html = new HtmlWriter().element("p", "<b>&\"'</b>", "title", "\"><script>").toString();
    assertThat(html)
        .isEqualTo("<p title=\"&quot;&gt;&lt;script&gt;\">&lt;b&gt;&amp;&quot;&#39;&lt;/b&gt;</p>");
  }

  @Test
  void replacesInvalidCharactersVisibly() {
    String html = new HtmlWriter().text("a\u0000b\u001bc\ud800d\u0085e\ufffff\n😀").toString();
    assertThat(html).isEqualTo("a␀b␛c\ufffdd\ufffde\ufffdf\n😀");
  }

  @Test
  void truncatesLongTextAtCodePointBoundary() {
    String cut =
        new HtmlWriter().text("x".repeat(HtmlWriter.MAX_CHARACTERS - 2) + "😀😀").toString();
    assertThat(cut).isEqualTo("x".repeat(HtmlWriter.MAX_CHARACTERS - 2) + "…");
    String kept = "x".repeat(HtmlWriter.MAX_CHARACTERS);
    assertThat(new HtmlWriter().text(kept).toString()).isEqualTo(kept);
  }

  @Test
  void omitsAttributesWithoutValue() {
    assertThat(new HtmlWriter().begin("td", "class", "", "dir", "auto").end().toString())
        .isEqualTo("<td dir=\"auto\"></td>");
  }

  @Test
  void addsAttributesOnlyToAStartTag() {
    HtmlWriter html = new HtmlWriter().begin("p").with("title", "\">").with("id", "").text("a");

    assertThatIllegalStateException().isThrownBy(() -> html.with("id", "late"));
    assertThat(html.end()).hasToString("<p title=\"&quot;&gt;\">a</p>");
  }
}
