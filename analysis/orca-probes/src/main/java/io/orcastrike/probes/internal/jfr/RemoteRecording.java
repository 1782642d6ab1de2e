package io.orcastrike.probes.internal.jfr;

import io.orcastrike.probes.internal.threads.Sampler;
import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.RuntimeMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javax.management.JMException;
import javax.management.JMRuntimeException;
import javax.management.MBeanServerConnection;
import javax.management.MalformedObjectNameException;
import javax.management.ObjectName;
import jdk.management.jfr.FlightRecorderMXBean;
import jdk.management.jfr.RecordingInfo;
import jdk.management.jfr.RemoteRecordingStream;

/**
 * A recording in the target, which stops by itself unless it is renewed. Every method may block.
 */
final class RemoteRecording implements AutoCloseable {
  private static final Duration LEASE = Duration.ofMinutes(2);
  private static final Duration RENEWAL = Duration.ofSeconds(20);
  private static final long MAX_BYTES = 100 << 20;

  /** The stream deletes what it has read, so only a backlog gets this large. */
  private static final long MAX_FOLDER_MEGABYTES = 500;

  /** A setting of no event. The stream does not tell the id of its recording. */
  private static final String MARKER = "io.orcastrike.Probe#id";

  private final FlightRecorderMXBean flightRecorder;
  private final RemoteRecordingStream stream;
  private final Path folder;
  private final long createdNanos = System.nanoTime();
  private Duration renewed = Duration.ZERO;
  private long id;
  private volatile boolean isReading = true;

  RemoteRecording(MBeanServerConnection server, Path folder) throws IOException {
    flightRecorder = ManagementFactory.getPlatformMXBean(server, FlightRecorderMXBean.class);
    stream = new RemoteRecordingStream(server, folder);
    this.folder = folder;
  }

  static boolean isAvailable(MBeanServerConnection server) throws IOException {
    try {
      return server.isRegistered(new ObjectName(FlightRecorderMXBean.MXBEAN_NAME));
    } catch (MalformedObjectNameException e) {
      throw new IllegalStateException(e);
    }
  }

  /**
   * Asks for deeper stacks, unless the target has its own setting. That has an effect only if
   * Flight Recorder has not been used in the target yet.
   */
  static void raiseStackDepth(MBeanServerConnection server) throws IOException {
    List<String> options =
        ManagementFactory.getPlatformMXBean(server, RuntimeMXBean.class).getInputArguments();
    try {
      if (options.stream().noneMatch(option -> option.contains("stackdepth="))) {
        Sampler.command(server, "jfrConfigure", "stackdepth=" + CostSamples.STACK_DEPTH);
      }
    } catch (JMException | JMRuntimeException | SecurityException _) {
      // If stacks are then cut, a warning names the option.
    }
  }

  /** Returns when the recording is running. */
  void start(Events events, boolean samplesCosts, Thread.Builder daemon)
      throws IOException, InterruptedException {
    String marker = UUID.randomUUID().toString();
    Map<String, String> settings = new HashMap<>(events.subscribe(stream, samplesCosts));
    settings.put(MARKER, marker);
    stream.setSettings(settings); // at once: successive calls of enable() lose the samples
    id = find(info -> info.getState().equals("NEW") && marker.equals(markerOf(info))).getId();
    extend(Duration.ZERO);
    // Not startAsync(), whose threads would keep this process alive.
    Thread reader = daemon.start(() -> read(events));
    while (!find(info -> info.getId() == id).getState().equals("RUNNING")) {
      if (reader.join(Duration.ofMillis(100))) {
        throw new IOException("Flight Recorder did not start");
      }
    }
  }

  /** {@link RecordingInfo#getSettings} is empty over a remote connection. */
  private String markerOf(RecordingInfo info) {
    return flightRecorder.getRecordingSettings(info.getId()).getOrDefault(MARKER, "");
  }

  private void read(Events events) {
    try {
      stream.start();
    } catch (RuntimeException e) {
      events.unreadable(e);
    } finally {
      isReading = false;
    }
  }

  /**
   * Measures how far the target's clock is ahead. A snapshot ends at a time of that clock within
   * the call that takes it. JMX's start time and uptime do not add up to the time.
   */
  Duration clockOffset() throws IOException {
    long least = Long.MIN_VALUE;
    long most = Long.MAX_VALUE;
    for (int i = 0; i < 3 && (i == 0 || most - least > 50); i++) {
      long before = System.currentTimeMillis();
      long snapshot = flightRecorder.takeSnapshot();
      long after = System.currentTimeMillis();
      try {
        long end = find(info -> info.getId() == snapshot).getStopTime();
        least = Math.max(least, end - after);
        most = Math.min(most, end - before);
      } finally {
        flightRecorder.closeRecording(snapshot);
      }
    }
    return Duration.ofMillis(least <= 0 && most >= 0 ? 0 : (least + most) / 2);
  }

  /** Fails if the events are no longer read, or far too slowly: they would fill the disk. */
  void requireReader() throws IOException {
    if (!isReading) {
      throw new IOException("the stream of events has ended");
    }
    try (Stream<Path> chunks = Files.list(folder)) {
      if (chunks.map(Path::toFile).mapToLong(File::length).sum() > MAX_FOLDER_MEGABYTES << 20) {
        throw new IOException(
            "over " + MAX_FOLDER_MEGABYTES + " MB of events were waiting to be read");
      }
    }
  }

  /** Postpones the recording's end, if that is due. */
  void renew() {
    Duration age = Duration.ofNanos(System.nanoTime() - createdNanos);
    if (age.minus(renewed).compareTo(RENEWAL) > 0) {
      extend(age);
    }
  }

  private void extend(Duration age) {
    flightRecorder.setRecordingOptions(
        id,
        Map.of(
            "duration", age.plus(LEASE).toSeconds() + " s", "maxSize", Long.toString(MAX_BYTES)));
    renewed = age;
  }

  private RecordingInfo find(Predicate<RecordingInfo> wanted) throws IOException {
    return flightRecorder.getRecordings().stream()
        .filter(wanted)
        .findFirst()
        .orElseThrow(() -> new IOException("Flight Recorder did not start"));
  }

  @Override
  public void close() {
    stream.close();
  }
}
