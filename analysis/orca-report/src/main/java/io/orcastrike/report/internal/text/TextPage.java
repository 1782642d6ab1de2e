package io.orcastrike.report.internal.text;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Lines of text, in sections.
 *
 * <p>Used by one thread at a time.
 */
public final class TextPage {
  private static final int LABEL_COLUMNS = 9;

  /** No line is wider, apart from paths and commands. */
  static final int COLUMNS = 100;

  /** Where the text beside a label begins. */
  static final int TEXT_INDENT = 2 + LABEL_COLUMNS;

  private final TerminalCapabilities capabilities;
  private final List<List<String>> sections = new ArrayList<>(List.of(new ArrayList<>()));

  private final boolean advises;

  /**
   * Creates an empty page.
   *
   * @param advises whether it shows an answer's own advice
   */
  public TextPage(TerminalCapabilities capabilities, boolean advises) {
    this.advises = advises;
    this.capabilities = capabilities;
  }

  boolean advises() {
    return advises;
  }

  TerminalCapabilities capabilities() {
    return capabilities;
  }

  public void add(List<String> more) {
    sections.getLast().addAll(more);
  }

  /** Adds lines with a label before the first. */
  public void labelled(String label, List<String> more) {
    String start =
        TextStyle.BOLD.on(label, capabilities) + " ".repeat(LABEL_COLUMNS - label.length());
    for (String line : more) {
      add(List.of("  " + start + line));
      start = " ".repeat(LABEL_COLUMNS);
    }
  }

  /** Adds lines after a blank one, unless there are none. */
  void paragraph(List<String> more) {
    if (!more.isEmpty()) {
      sections.add(new ArrayList<>(more));
    }
  }

  /** Adds a blank line. */
  void beginSection() {
    sections.add(new ArrayList<>());
  }

  public void title(String title) {
    paragraph(List.of(TextStyle.BOLD.on(title, capabilities)));
  }

  /** Adds lines under a title, unless there are none. */
  public void section(String title, List<String> more) {
    if (!more.isEmpty()) {
      title(title);
      add(more);
    }
  }

  /** Sanitizes and indents texts. */
  List<String> indented(List<String> texts, TextStyle style) {
    return texts.stream()
        .flatMap(text -> TerminalText.hanging(text, capabilities.textColumns() - 2).stream())
        .map(line -> "  " + style.on(line, capabilities))
        .toList();
  }

  /** Puts the sections in the opposite order. */
  public void reverse() {
    Collections.reverse(sections);
  }

  /** Returns the text, ending with a line break. */
  public String text() {
    String end = System.lineSeparator();
    return sections.stream()
        .map(lines -> String.join(end, lines).stripTrailing() + end)
        .collect(Collectors.joining(end));
  }
}
