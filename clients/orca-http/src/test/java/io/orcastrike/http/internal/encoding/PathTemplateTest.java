package io.orcastrike.http.internal.encoding;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.api.UsageException;
import org.junit.jupiter.api.Test;

class PathTemplateTest {
  @Test
  void rejectsVariablesOfOtherTools() {
    for (String path : new String[] {"/items/${id}", "/items?id=#{id}"}) {
      assertThatThrownBy(() -> PathTemplate.of(path))
          .isExactlyInstanceOf(IllegalArgumentException.class)
          .hasMessageContaining("write {name} and pass its value");
    }
    assertThat(PathTemplate.of("/$metadata/${}").with(7)).isEqualTo("/$metadata/$7");
  }

  @Test
  void substitutesPlaceholders() {
    assertThat(PathTemplate.of("/catalog").with()).isEqualTo("/catalog");
    assertThat(PathTemplate.of("/items/{item}").with(17)).isEqualTo("/items/17");
    assertThat(PathTemplate.of("/{a}/x/{b}?c={c}").with("one", 2, true))
        .isEqualTo("/one/x/2?c=true");
  }

  @Test
  void encodesReservedCharactersInValues() {
    assertThat(PathTemplate.of("/{v}").with("a/b?c&d=e#f g%20\r\n"))
        .isEqualTo("/a%2Fb%3Fc%26d%3De%23f%20g%2520%0D%0A");
    assertThat(PathTemplate.of("/{v}").with("grün €😀"))
        .isEqualTo("/gr%C3%BCn%20%E2%82%AC%F0%9F%98%80");
    assertThat(PathTemplate.of("/{v}").with("AZaz09-._~")).isEqualTo("/AZaz09-._~");
  }

  @Test
  void preservesEncodingOfLiterals() {
    assertThat(PathTemplate.of("/a%20b;v=1/c+d?e[]=1,2").with())
        .isEqualTo("/a%20b;v=1/c+d?e[]=1,2");
    assertThat(PathTemplate.of("/grün").with()).isEqualTo("/gr%C3%BCn");
  }

  @Test
  void requiresOneValuePerPlaceholder() {
    assertThatThrownBy(() -> PathTemplate.of("/a/{b}/{c}").with(1))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("path needs a value for each of its 2 placeholders, got 1 (\"/a/{b}/{c}\")");
    assertThatThrownBy(() -> PathTemplate.of("/a").with(1))
        .hasMessageContaining("0 placeholders, got 1");
  }

  @Test
  void rejectsCharactersThatBreakRequestLine() {
    assertThatThrownBy(() -> PathTemplate.of("/a\r\nHost: evil"))
        .hasMessage(
            "path must not contain control characters or #, found \\u000d"
                + " at index 2 (\"/a\\u000d\\u000aHost: evil\")");
    for (String wrong : new String[] {"/a\u0000", "/a#b", "a", ""}) {
      assertThatThrownBy(() -> PathTemplate.of(wrong))
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageStartingWith("path ");
    }
  }

  @Test
  void encodesBracesThatHoldNoName() {
    assertThat(PathTemplate.of("/a?f={\"a\":{\"b\":1},\"c\":{}}").with())
        .isEqualTo("/a?f=%7B%22a%22:%7B%22b%22:1%7D,%22c%22:%7B%7D%7D");
    assertThat(PathTemplate.of("/a?list={AF2504E0-4F89-11D3-9A0C-0305E82C3301}&re=a{2}").with())
        .isEqualTo("/a?list=%7BAF2504E0-4F89-11D3-9A0C-0305E82C3301%7D&re=a%7B2%7D");
    assertThat(PathTemplate.of("/{shop}?f={\"id\":{id}}").with("a", 7))
        .isEqualTo("/a?f=%7B%22id%22:7%7D");
  }

  @Test
  void rejectsAForgottenValueEvenWithinJson() {
    assertThatThrownBy(() -> PathTemplate.of("/a?f={\"id\":{id}}").with())
        .hasMessageStartingWith("path needs a value for each of its 1 placeholders, got 0");
  }

  @Test
  void rejectsAPlaceholderWithoutANameOutsideOfTheQuery() {
    assertThatThrownBy(() -> PathTemplate.of("/items/{}").with())
        .hasMessageStartingWith("path needs a value");
  }

  @Test
  void rejectsAValueThatHasNoText() {
    assertThatThrownBy(() -> PathTemplate.of("/{ids}").with(new int[] {1, 2}))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining("int[]");
  }
}
