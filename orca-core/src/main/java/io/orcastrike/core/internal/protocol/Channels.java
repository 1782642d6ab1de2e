package io.orcastrike.core.internal.protocol;

/** The names of the transport's channels in a namespace. */
public final class Channels {
  private static final String TO_LEADER = "leader";

  private final String prefix;

  /** Creates the names of a namespace. */
  public Channels(String namespace) {
    this.prefix = "orca:{" + namespace + "}:";
  }

  /** Tells whether drones publish on a channel. Their messages are not signed. */
  public static boolean isOfDrones(String channel) {
    return channel.endsWith(TO_LEADER);
  }

  /** Leader to all. */
  public String announce() {
    return prefix + "announce";
  }

  /** Leader to team. */
  public String heartbeat(String run) {
    return prefix + "run:" + run + ":beat";
  }

  /** Drones to leader. */
  public String leader(String run) {
    return prefix + "run:" + run + ":" + TO_LEADER;
  }

  /** Any leader to one drone. The name has the form of a run's channel, as ACL rules expect. */
  public String drone(String process) {
    return prefix + "run:any:drone:" + process;
  }
}
