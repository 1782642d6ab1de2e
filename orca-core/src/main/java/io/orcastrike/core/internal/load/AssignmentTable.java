package io.orcastrike.core.internal.load;

import java.util.ArrayList;
import java.util.List;

/**
 * Assigns load to drones as a team loses members. It is a pure function of team size and losses, so
 * the leader and all drones agree. Only a lost drone's load moves. Number n belongs to drone n mod
 * N. If that drone is lost, it goes to survivor (n div N) mod S of the S survivors, and so on.
 *
 * <p>Used by one thread at a time.
 */
public final class AssignmentTable {
  private final List<List<Assignment>> drones = new ArrayList<>();

  /** Creates the assignments of a whole team. */
  public AssignmentTable(int team) {
    for (int i = 0; i < team; i++) {
      List<Assignment> own = new ArrayList<>();
      own.add(Assignment.of(new Partition(i, team)));
      drones.add(own);
    }
  }

  /**
   * Applies a loss.
   *
   * @param drone the lost drone's index
   * @param instant when others take over, in nanoseconds from T0
   * @param known how many load changes the drone is known to have received in time
   * @param survivors the drones that take over; may be empty
   */
  public void lose(int drone, long instant, int known, List<Integer> survivors) {
    Handover handover = new Handover(instant, known);
    List<Assignment> lost = drones.get(drone);
    for (int i = 0; i < survivors.size(); i++) {
      for (Assignment assignment : lost) {
        drones.get(survivors.get(i)).add(assignment.part(i, survivors.size(), handover));
      }
    }
    if (!survivors.isEmpty()) {
      lost.replaceAll(assignment -> assignment.until(handover));
    }
  }

  /** Returns the assignments of a drone. */
  public List<Assignment> of(int drone) {
    return List.copyOf(drones.get(drone));
  }
}
