package io.orcastrike.result;

import io.orcastrike.api.Experimental;
import io.orcastrike.api.internal.Formats;
import java.util.List;

/**
 * The result of a run, in the words that the terminal and the report use. The wording is for people
 * and may change; a program should read {@link RunOutcome#passed} and {@link RunReport#faults}. The
 * texts may contain anything that a test or a target wrote, so escape them for your output.
 *
 * <p>Immutable. Later versions may add components.
 *
 * @param outcome the first words, such as {@code FAILED} or {@code PASSED, with a warning}
 * @param headline the rest of the first line
 * @param reasons the reasons for the outcome that neither the headline nor the thresholds give
 * @param cause a finding with its evidence, the server's own words, or that it is not known
 * @param warnings the warnings that bear on the outcome, apart from one that the headline gives
 * @param trust how far the figures can be trusted
 * @param trustText the sentences that explain the trust
 * @param next one step
 */
public record Answer(
    String outcome,
    String headline,
    List<String> reasons,
    @Experimental List<Line> cause,
    List<String> warnings,
    Trust trust,
    String trustText,
    @Experimental List<Line> next) {

  /** Copies the lists. */
  @Experimental
  public Answer {
    reasons = List.copyOf(reasons);
    cause = List.copyOf(cause);
    warnings = List.copyOf(warnings);
    next = List.copyOf(next);
  }

  /** Returns the outcome and the headline, which would do as the subject of an e-mail. */
  public String firstLine() {
    return outcome + "  " + headline;
  }

  /** How far the figures can be trusted. */
  public enum Trust {
    /** Nothing is known to have disturbed the measurement. */
    RELIABLE,
    /** The outcome holds, but the figures are inexact or incomplete. */
    ROUGH,
    /** The figures say nothing certain about the service. */
    UNUSABLE
  }

  /** A piece of an answer that begins on a line of its own. */
  @Experimental
  public record Line(Kind kind, String text) {
    /** How a line is laid out. */
    @Experimental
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

    /** Returns a line of words. */
    public static Line text(String text) {
      return new Line(Kind.TEXT, text);
    }

    /** Returns a clause as a sentence, with a capital letter and a full stop. */
    public static Line sentence(String clause) {
      return text(Formats.capitalized(clause) + (clause.endsWith(".") ? "" : "."));
    }

    /** Returns a line that is shown as code. */
    public static Line quote(String text) {
      return new Line(Kind.QUOTE, text);
    }

    /** Returns a line with a command. */
    public static Line command(String command) {
      return new Line(Kind.COMMAND, command);
    }

    /** Returns a line with the path of a file. */
    public static Line path(String path) {
      return new Line(Kind.PATH, path);
    }
  }
}
