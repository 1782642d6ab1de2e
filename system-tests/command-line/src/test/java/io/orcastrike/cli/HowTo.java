package io.orcastrike.cli;

import io.orcastrike.fixtures.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;

/**
 * A page of the documentation, for a test to do what it says.
 *
 * @param text all of it
 */
record HowTo(String text) {

  /** Reads a page, given its path below {@code docs}. */
  static HowTo read(String path) throws IOException {
    return new HowTo(Files.readString(Checkout.file("docs").resolve(path)));
  }

  /** Returns the blocks of a language; empty: those without one. */
  List<String> blocks(String language) {
    List<String> blocks = new ArrayList<>();
    String[] parts = text.split("(?m)^```");
    for (int i = 1; i < parts.length; i += 2) {
      if (parts[i].startsWith(language + "\n")) {
        blocks.add(parts[i].substring(language.length() + 1));
      }
    }
    return blocks;
  }

  /** Returns the text from some words to the end of their line, in a block without a language. */
  String lineFrom(String words) {
    return blocks("").stream()
        .flatMap(String::lines)
        .filter(line -> line.contains(words))
        .map(line -> line.substring(line.indexOf(words)))
        .findFirst()
        .orElseThrow(() -> new AssertionError("no block contains: " + words));
  }

  /** Returns the words of each line that begins with a command of Orca's. */
  List<List<String>> commands(String beginning) {
    return blocks("").stream()
        .flatMap(String::lines)
        .filter(line -> line.startsWith(beginning))
        .map(line -> List.of(line.replace("'", "").split(" ")))
        .toList();
  }
}
