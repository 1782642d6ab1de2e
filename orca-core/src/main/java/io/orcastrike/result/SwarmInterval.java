package io.orcastrike.result;

/**
 * The combined measurements of all drones for an interval.
 *
 * <p>Immutable.
 *
 * @param interval the measurements
 * @param team how many drones the team has
 * @param lost how many of them were lost by then
 */
public record SwarmInterval(Interval interval, int team, int lost) implements RecordedInterval {

  @Override
  public int fromSecond() {
    return interval.fromSecond();
  }

  @Override
  public int toSecond() {
    return interval.toSecond();
  }
}
