package io.orcastrike.core.internal.metrics;

import java.util.ArrayList;
import java.util.List;

/**
 * Merges each drone's snapshots into intervals.
 *
 * <p>Used by one thread at a time.
 */
public final class DroneIntervalMerger {
  /** The length of a full interval. */
  public static final int SECONDS = 10;

  private final Closed closed;
  private final List<OpenInterval> drones = new ArrayList<>();

  /** Receives closed intervals. */
  public interface Closed {
    /**
     * Receives a closed interval.
     *
     * @param drone the index in the team
     * @param number of the last batch in it
     */
    void accept(int drone, long number, MetricsSnapshot interval);
  }

  /** Creates a merger for a team of the given size. */
  public DroneIntervalMerger(int team, Closed closed) {
    this.closed = closed;
    for (int i = 0; i < team; i++) {
      drones.add(new OpenInterval());
    }
  }

  /**
   * Adds what a drone has sent.
   *
   * @param number of the batch
   * @param closes whether it is the last part of its seconds
   */
  public void add(int drone, long number, MetricsSnapshot snapshot, boolean closes) {
    OpenInterval open = drones.get(drone);
    open.add(number, snapshot, closes);
    if (closes && (open.isFinished() || open.isFull())) {
      close(drone);
    }
  }

  /** Marks a drone as finished or lost. Each later snapshot becomes its own interval. */
  public void finish(int drone) {
    drones.get(drone).finish();
    close(drone);
  }

  /** Closes every interval as it is. */
  public void close() {
    for (int i = 0; i < drones.size(); i++) {
      close(i);
    }
  }

  private void close(int drone) {
    OpenInterval open = drones.get(drone);
    if (!open.isEmpty()) {
      closed.accept(drone, open.number(), open.take());
    }
  }
}
