package io.orcastrike.core.internal.load;

import io.orcastrike.api.Plan;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A preview of a plan's load, computed without running it.
 *
 * <p>Immutable.
 *
 * @param workloads in the order of the plan
 * @param load each workload in words
 */
public record Preview(List<WorkloadPreview> workloads, List<String> load) {
  /** Copies the lists. */
  public Preview {
    workloads = List.copyOf(workloads);
    load = List.copyOf(load);
  }

  /**
   * A preview of one workload.
   *
   * @param name the workload's name
   * @param unit {@code iterations/s} or {@code users}
   * @param duration of its load, excluding the grace period
   * @param curve the target at equally spaced times, from its start to just before the end
   * @param planned iterations; empty with users, who run as many as they can
   * @param tooFewRows which feeders will run out of rows before the load's end, and when
   */
  public record WorkloadPreview(
      String name,
      String unit,
      Duration duration,
      List<Double> curve,
      OptionalLong planned,
      List<String> tooFewRows) {
    /** Copies the lists. */
    public WorkloadPreview {
      curve = List.copyOf(curve);
      tooFewRows = List.copyOf(tooFewRows);
    }
  }

  /**
   * Returns what a plan would do.
   *
   * @param scale by which every load is multiplied
   * @param points of each curve, at least 2
   * @param tests where feeders find their files
   * @throws IllegalArgumentException if a feeder's file is missing or wrong
   */
  public static Preview of(Plan plan, double scale, int points, ClassLoader tests) {
    RunPlan shaped = RunPlan.of(plan, new PlanOverrides(0, scale, Optional.empty()), tests);
    return new Preview(
        shaped.schedules().stream().map(schedule -> preview(schedule, points)).toList(),
        LoadDescription.of(shaped));
  }

  private static WorkloadPreview preview(Schedule schedule, int points) {
    double length = schedule.duration().toNanos() / 1e9;
    List<Double> curve = new ArrayList<>();
    for (int i = 0; i < points; i++) {
      curve.add(schedule.ownTarget(Math.min(length * i / (points - 1), length * (1 - 1e-9))));
    }
    return new WorkloadPreview(
        schedule.name(),
        schedule.users() == 0 ? "iterations/s" : "users",
        schedule.duration(),
        curve,
        schedule.planned(),
        schedule.tooFewRows());
  }
}
