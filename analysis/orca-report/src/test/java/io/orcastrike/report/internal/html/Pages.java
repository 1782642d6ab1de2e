package io.orcastrike.report.internal.html;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.Consumer;

/** Assertions on whole pages. */
public final class Pages {
  private Pages() {}

  /**
   * Requires that a page has these texts, one after another. AssertJ's {@code containsSubsequence}
   * copies the rest of the page at each character, which takes seconds.
   */
  public static Consumer<String> inOrder(String... texts) {
    return page -> {
      int from = 0;
      for (String text : texts) {
        int at = page.indexOf(text, from);
        assertThat(at).as("the place of \"%s\" after %s", text, from).isNotNegative();
        from = at + text.length();
      }
    };
  }
}
