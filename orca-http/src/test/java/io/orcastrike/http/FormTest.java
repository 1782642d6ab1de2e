package io.orcastrike.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.http.internal.encoding.RequestAddress;
import io.orcastrike.http.internal.html.HtmlDocument;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What a test does with a form. {@link ChromiumFormsTest} covers what pages can do. */
class FormTest {
  private static final String BUTTONS =
      """
      <form action=/save><button name=do value=save>Save</button><input name=a value=1>
      <button name=do value=delete formaction=/delete formmethod=post>Delete it</button>
      <input type=image name=map alt=Map><button id=next formaction=/next></button></form>
      """;

  static Page page(byte[] html, String url) {
    return new Page(HtmlDocument.parse(html, "text/html", List.of(), RequestAddress.of(url)));
  }

  private static Form form(String html) {
    return page(html.getBytes(UTF_8), "https://shop.example/cart").form("form");
  }

  @Test
  void pressesButtonByNameTextValueOrId() {
    Form form = form(BUTTONS);

    assertThat(form.urlEncoded()).isEqualTo("do=save&a=1");
    assertThat(form.press("map").urlEncoded()).isEqualTo("a=1&map.x=0&map.y=0");
    assertThat(form.press("next").action().target()).isEqualTo("/next");
    assertThat(List.of(form.press("Delete it"), form.press("delete"), form.with("do", "delete")))
        .allSatisfy(
            each -> {
              assertThat(each.urlEncoded()).isEqualTo("a=1&do=delete");
              assertThat(each.action().target()).isEqualTo("/delete");
              assertThat(each.isGet()).isFalse();
            });
    assertThatThrownBy(() -> form.press("Buy"))
        .hasMessage(
            "form has no button \"Buy\" (buttons: do, Save, save, Delete it, delete, map, Map,"
                + " next)");
  }

  @Test
  void setsCoordinatesOfImageButton() {
    Form form = form(BUTTONS).with("map.y", 4).with("map.x", 3);

    assertThat(form.urlEncoded()).isEqualTo("a=1&map.x=3&map.y=4");
    assertThat(form.press("Save").urlEncoded()).isEqualTo("do=save&a=1");
  }

  @Test
  void sendsDisabledControlsOnlyWhenChosen() {
    Form form = form("<form><input name=a disabled><input name=b><button name=go disabled>");

    assertThat(form.urlEncoded()).isEqualTo("b=");
    assertThat(form.press("go").with("a", "x\ny").urlEncoded()).isEqualTo("a=x%0D%0Ay&b=&go=");
  }

  @Test
  void attachesSeveralFiles() {
    Form form = form("<form><input type=file name=f multiple><input name=b>");
    Part one = Part.file("f", "1.txt", new byte[0], "text/plain");
    Part two = Part.file("f", "2.txt", new byte[0], "text/plain");

    assertThat(form.attach(one, two).urlEncoded()).isEqualTo("f=1.txt&f=2.txt&b=");
    assertThatThrownBy(() -> form.attach(Part.field("g", "")))
        .hasMessageContaining("no field \"g\"");
  }

  @Test
  void guessesUndeclaredCharset() {
    String html = "<form><input name=a value=ö>";

    assertThat(form(html).urlEncoded()).isEqualTo("a=%C3%B6");
    assertThat(page(html.getBytes(ISO_8859_1), "http://a/").form("form").urlEncoded())
        .isEqualTo("a=%F6");
    assertThat(form("<form>").add("a", "ö").urlEncoded()).isEqualTo("a=%F6");
  }

  @Test
  void rejectsFormThatSendsNoRequest() {
    assertThatThrownBy(() -> form("<form method=dialog>").action())
        .hasMessageContaining("sends no request");
    assertThatThrownBy(() -> form("<form action=javascript:go()>").action())
        .hasMessageStartingWith("cannot submit form to \"javascript:go()\"");
  }
}
