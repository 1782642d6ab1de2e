package io.orcastrike.report.internal.answer;

/** A piece of an {@link Answer} that begins on a line of its own. */
public record Line(Kind kind, String text) {
  /** How a line is laid out. */
  public enum Kind {
    /** Words for people. */
    TEXT,
    /** What a server sent, or a line of Java. It is shown as code. */
    QUOTE,
    /** A command, which must still work when it is copied. */
    COMMAND,
    /** The path of a file, which is never broken. */
    PATH
  }

  public static Line text(String text) {
    return new Line(Kind.TEXT, text);
  }

  /** Returns a clause as a sentence, with a capital letter and a full stop. */
  static Line sentence(String clause) {
    return text(capitalized(clause) + (clause.endsWith(".") ? "" : "."));
  }

  /** A first word with more than letters in it is a name, such as drone-1 or p95, and stays. */
  static String capitalized(String clause) {
    boolean beginsWithWord = clause.matches("(?s)[a-z]+,? .*");
    return beginsWithWord ? Character.toUpperCase(clause.charAt(0)) + clause.substring(1) : clause;
  }

  static Line quote(String text) {
    return new Line(Kind.QUOTE, text);
  }

  public static Line command(String command) {
    return new Line(Kind.COMMAND, command);
  }

  public static Line path(String path) {
    return new Line(Kind.PATH, path);
  }
}
