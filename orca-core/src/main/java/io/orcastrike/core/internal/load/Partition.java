package io.orcastrike.core.internal.load;

/**
 * A drone's part of a load: the numbers n ≡ i (mod N).
 *
 * <p>Immutable.
 *
 * @param number the drone's index i in the team, from 0
 * @param of the team's size N
 */
public record Partition(int number, int of) {

  /** Validates the index. */
  public Partition {
    if (number < 0 || number >= of) {
      throw new IllegalArgumentException(
          "partition number must be between 0 and %s, was %s".formatted(of - 1, number));
    }
  }

  /** Returns one of this partition's numbers, by its index among them. */
  public long numberAt(long index) {
    return number + index * of;
  }

  /** Returns how many of the first numbers are in this partition. */
  public long count(long total) {
    return number < total ? (total - number - 1) / of + 1 : 0;
  }
}
