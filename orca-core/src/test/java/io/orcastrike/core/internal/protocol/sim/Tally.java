package io.orcastrike.core.internal.protocol.sim;

/** Counts the events of many runs, to show that the assertions were exercised. */
final class Tally {
  int runs;
  int went;
  int complete;
  int losing;
  int carriedOn;
  int recovered;
  int discarded;
  int lapsed;
  int noQuorum;
  int ordered;
  int joinedSlices;
  int paused;
  int unfit;
  int heldTooLong;
  int notReplaced;
  int faultyStores;
  int unreportedWrites;
  int restarts;
  int askedAgain;
  int overLimits;
  int missedExits;

  @Override
  public String toString() {
    return ("%s runs, %s went, %s complete, %s lost drones, %s carried on, %s recovered, %s lapsed,"
            + " %s discarded a remainder, %s without quorum, %s ordered, %s slices over the end"
            + " of warm-up, %s pauses within a round, %s stores caught losing writes, %s sound"
            + " stores with unreported writes")
        .formatted(
            runs,
            went,
            complete,
            losing,
            carriedOn,
            recovered,
            lapsed,
            discarded,
            noQuorum,
            ordered,
            joinedSlices,
            paused,
            faultyStores,
            unreportedWrites);
  }
}
