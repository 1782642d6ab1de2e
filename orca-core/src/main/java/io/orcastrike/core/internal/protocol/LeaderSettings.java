package io.orcastrike.core.internal.protocol;

import io.orcastrike.core.config.LossPolicy;
import io.orcastrike.core.internal.load.PlanLine;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The leader's settings for a run.
 *
 * <p>Immutable.
 *
 * @param run its id
 * @param process the leader's process id
 * @param invitation what drones are invited to
 * @param attachments what drones fetch, by SHA-256; the arrays must not be changed
 * @param owner the value of the run's tag {@code owner}, if it has one
 * @param canonical the plan, line by line
 * @param demand what offers state; empty: nothing
 * @param everyone how many drones exist, so that the run is given up once too many have refused; 0:
 *     unknown
 * @param losses what is done about lost drones
 */
@RecordBuilder
public record LeaderSettings(
    String run,
    String process,
    Message.Invitation invitation,
    Map<String, byte[]> attachments,
    Optional<String> owner,
    List<PlanLine> canonical,
    Optional<Demand> demand,
    int everyone,
    LossPolicy losses,
    ProtocolTiming timing,
    Channels channels) {
  /** Copies the collections. */
  public LeaderSettings {
    attachments = Map.copyOf(attachments);
    canonical = List.copyOf(canonical);
  }
}
