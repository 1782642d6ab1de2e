package io.orcastrike.cli.doctor;

/**
 * What a check found.
 *
 * <p>Immutable.
 *
 * @param check what was checked, in a word or two
 * @param figure the observed value
 * @param remedy what to do about it; empty: nothing
 */
public record CheckOutcome(Level level, String check, String figure, String remedy) {

  /** How bad it is. */
  public enum Level {
    /** Fine, or not relevant. */
    OK,
    /** The swarm will work, but may be slow or less secure. */
    WARNING,
    /** Something will not work. */
    TROUBLE
  }

  static CheckOutcome ok(String check, String figure) {
    return new CheckOutcome(Level.OK, check, figure, "");
  }

  static CheckOutcome warning(String check, String figure, String remedy) {
    return new CheckOutcome(Level.WARNING, check, figure, remedy);
  }

  static CheckOutcome trouble(String check, String figure, String remedy) {
    return new CheckOutcome(Level.TROUBLE, check, figure, remedy);
  }
}
