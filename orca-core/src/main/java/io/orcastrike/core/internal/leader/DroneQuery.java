package io.orcastrike.core.internal.leader;

import io.orcastrike.core.config.DroneInfo;
import io.orcastrike.core.config.Swarm;
import io.orcastrike.core.config.SwarmInfo;
import io.orcastrike.core.config.SwarmInfo.SwarmRun;
import io.orcastrike.core.internal.loader.OrcaVersion;
import io.orcastrike.core.internal.protocol.Channels;
import io.orcastrike.core.internal.protocol.Codec;
import io.orcastrike.core.internal.protocol.CodecException;
import io.orcastrike.core.internal.protocol.Envelope;
import io.orcastrike.core.internal.protocol.Header;
import io.orcastrike.core.internal.protocol.Message;
import io.orcastrike.core.internal.protocol.ProtocolTiming;
import io.orcastrike.core.internal.protocol.RunSummary;
import io.orcastrike.spi.Clock;
import io.orcastrike.spi.Transport;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks the drones of a swarm what they are doing, with the roll call of a run that never starts.
 */
public final class DroneQuery {
  private static final Logger LOG = LoggerFactory.getLogger(DroneQuery.class);

  /** More than one, since the transport may lose a message. */
  private static final int ROLL_CALLS = 2;

  private static final int MAX_DRONES = 10_000;
  private static final int MAX_RUNS = 10_000;

  private final Swarm swarm;
  private final Clock clock;
  private final String id = UUID.randomUUID().toString();
  private final Map<String, DroneInfo> drones = new TreeMap<>();
  private final Map<String, SwarmRun> runs = new TreeMap<>();

  public DroneQuery(Swarm swarm, Clock clock) {
    this.swarm = swarm;
    this.clock = clock;
  }

  /** Returns what the drones answer. */
  public SwarmInfo ask() throws IOException, InterruptedException {
    Channels channels = new Channels(swarm.namespace());
    String version = OrcaVersion.ofHost().orElse("");
    try (Transport.Subscription answers = swarm.transport().subscribe(channels.leader(id))) {
      for (int number = 1; number <= ROLL_CALLS; number++) {
        Header header = new Header(Header.VERSION, id, id, id, number, clock.wallNanos());
        byte[] rollCall = Codec.encode(new Envelope(header, new Message.RollCall(version, null)));
        swarm.transport().publish(channels.announce(), rollCall);
        long end = clock.nanos() + ProtocolTiming.SWARM.heartbeat().toNanos();
        for (long now = clock.nanos(); now < end; now = clock.nanos()) {
          answers.next(Duration.ofNanos(end - now)).ifPresent(this::read);
        }
      }
    }
    return new SwarmInfo(
        drones.values().stream().sorted(Comparator.comparing(DroneInfo::name)).toList(),
        runs.values().stream().toList());
  }

  private void read(byte[] bytes) {
    try {
      Envelope answer = Codec.decode(bytes);
      String sender = answer.header().sender();
      if (drones.size() < MAX_DRONES || drones.containsKey(sender)) {
        switch (answer.message()) {
          case Message.Status status -> drones.put(sender, info(status));
          case Message.Refuse refusal -> drones.put(sender, incompatible(refusal));
          case Message.Runs known -> add(known);
          default -> {} // no answer to a roll call
        }
      }
    } catch (CodecException e) {
      LOG.debug("ignoring a malformed answer to a roll call", e);
    }
  }

  /** A later answer replaces an earlier one. */
  private void add(Message.Runs known) {
    Optional.ofNullable(known.holder()).ifPresent(run -> add(run, Optional.empty()));
    known.waiting().forEach(run -> add(run, Optional.of(Duration.ofNanos(run.waitedNanos()))));
  }

  private void add(RunSummary run, Optional<Duration> waited) {
    if (runs.size() < MAX_RUNS || runs.containsKey(run.id())) {
      runs.put(
          run.id(), new SwarmRun(run.id(), run.test(), given(run.owner()), run.quorum(), waited));
    }
  }

  private DroneInfo info(Message.Status status) {
    Instant since = Instant.EPOCH.plusNanos(clock.wallNanos()).minusNanos(status.elapsedNanos());
    return new DroneInfo(
        status.name(),
        given(status.version()),
        status.state(),
        given(status.run()),
        Optional.of(since),
        status.draining(),
        Optional.empty());
  }

  /** Only a drone that cannot serve this version refuses a run that it does not know. */
  private static DroneInfo incompatible(Message.Refuse refusal) {
    return new DroneInfo(
        Message.Status.printable(refusal.name()),
        given(Message.Status.printable(Objects.requireNonNullElse(refusal.droneVersion(), ""))),
        DroneInfo.State.INCOMPATIBLE,
        Optional.empty(),
        Optional.empty(),
        false,
        Optional.of(Message.Status.printable(refusal.reason())));
  }

  private static Optional<String> given(String text) {
    return text.isEmpty() ? Optional.empty() : Optional.of(text);
  }
}
