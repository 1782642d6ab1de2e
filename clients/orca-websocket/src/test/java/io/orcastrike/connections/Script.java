package io.orcastrike.connections;

import io.orcastrike.api.Conversation;
import io.orcastrike.api.DroneContext;
import io.orcastrike.api.Iteration;
import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.LoadTest;
import io.orcastrike.api.Parameters;
import io.orcastrike.api.Plan;
import io.orcastrike.connections.Peer.Ending;
import io.orcastrike.core.Orca;
import io.orcastrike.core.Run;
import io.orcastrike.core.config.JvmWarmUp;
import io.orcastrike.core.internal.time.FreezeProofClock;
import io.orcastrike.result.RunReport;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;

/** A load test of one user, who acts out a row of {@link EndingsTest}. */
final class Script implements LoadTest {
  /** The actions that threw. */
  final List<String> thrown = new CopyOnWriteArrayList<>();

  /** What those actions threw. */
  final List<Exception> failures = new CopyOnWriteArrayList<>();

  private final long began = System.nanoTime();
  private final List<String> history = new CopyOnWriteArrayList<>();
  private final String text;
  private final List<String> iterations;
  private final Protocol protocol;
  private final Servers servers;
  private final Relay relay;
  private final CompletableFuture<Run> run = new CompletableFuture<>();
  private final List<FutureTask<?>> events = new CopyOnWriteArrayList<>();
  private Caller caller;
  private Conversation<?> conversation;

  Script(String text, Protocol protocol, Servers servers) throws IOException {
    this.text = text;
    this.iterations = List.of(text.split("; ", -1));
    this.protocol = protocol;
    this.servers = servers;
    this.relay = new Relay(servers.port(protocol));
  }

  RunReport run() throws Exception {
    try (relay;
        Run started =
            Orca.test(() -> this)
                .jvmWarmUp(JvmWarmUp.NONE)
                .maxLag(Duration.ofHours(1))
                .clock(new FreezeProofClock())
                .start()) {
      run.complete(started);
      RunReport report = started.await();
      note("the run has ended");
      for (FutureTask<?> event : events) {
        event.get();
      }
      servers.records(); // before closing the relay could hide a connection that was left open
      return report;
    }
  }

  /** Returns what has happened so far, and the result if the run has ended. */
  String describe() {
    List<String> lines = new ArrayList<>(history);
    lines.add("server: " + servers.peers.stream().map(peer -> peer.record.getNow("open")).toList());
    Run started = run.getNow(null);
    RunReport report = started == null ? null : started.report().orElse(null);
    if (report != null) {
      lines.add("verdict: " + report.verdict());
      lines.add("reasons: " + report.reasons());
      lines.add("warnings: " + report.warnings());
      lines.add("iterations: " + report.iterationTotals());
      lines.add("connections: " + report.connections());
      lines.add("counters: " + report.counters());
      lines.add("errors: " + report.errors());
    }
    return String.join("\n", lines);
  }

  private void note(String what) {
    history.add((System.nanoTime() - began) / 1_000_000 + " ms: " + what);
  }

  @Override
  public Plan plan(Parameters parameters) {
    LoadProfile load = LoadProfile.iterations(iterations.size()).users(1);
    Duration grace = text.contains("STOP_NOW") ? Duration.ofMillis(100) : Duration.ofSeconds(20);
    return Plan.named("ending")
        .load("user", load.maxDuration(Duration.ofSeconds(20)).grace(grace))
        .scenario("script", this::iterate)
        .build();
  }

  @Override
  public void prepare(DroneContext drone) {
    Duration silence = text.contains("FREEZE") ? Duration.ofSeconds(2) : Caller.PATIENT;
    caller = new Caller(drone, protocol, relay.port(), silence);
  }

  private void iterate(Iteration it) throws Exception {
    for (String word : iterations.get((int) it.number()).split(" ", -1)) {
      note(word);
      String[] parts = word.split("\\+", 2);
      if (parts.length == 2) {
        onceBlocked(parts[1]);
      }
      try {
        act(parts[0], it);
      } catch (IOException e) {
        thrown.add(parts[0] + " fails");
        failures.add(e);
        throw e;
      } catch (TimeoutException e) {
        thrown.add("times out");
        failures.add(e);
        throw e;
      } catch (RuntimeException e) {
        thrown.add(e.toString());
        failures.add(e);
        throw e;
      }
    }
  }

  private void act(String action, Iteration it) throws Exception {
    switch (action) {
      case "open" -> {
        servers.records(); // earlier conversations must have ended by now
        conversation = caller.open(it);
      }
      case "keep" -> conversation = caller.keep(it);
      case "wait" -> conversation.step("wait").timeout(Caller.PATIENT).await(_ -> true);
      case "glance" -> conversation.step("wait").timeout(Duration.ofMillis(50)).await(_ -> true);
      case "hold" -> conversation.hold();
      case "close" -> conversation.close();
      case "send" -> {
        while (true) {
          caller.send(conversation);
          it.pause(Duration.ofMillis(1));
        }
      }
      case "pause" -> {
        while (conversation.isOpen()) {
          it.pause(Duration.ofMillis(5));
        }
      }
      default -> happen(action);
    }
  }

  private void happen(String event) throws IOException {
    Peer peer = servers.peers.getLast();
    switch (event) {
      case "MESSAGE" -> peer.send("news");
      case "TOO_LARGE" -> peer.send("x".repeat(Caller.MAX_MESSAGE_BYTES + 1));
      case "TOO_MANY" -> {
        for (int i = 0; i <= Caller.MAX_BUFFERED; i++) {
          peer.send("news");
        }
      }
      case "ERROR_FRAME" -> ((Servers.StompPeer) peer).sendError();
      case "CUT" -> relay.cut(false);
      case "RESET" -> relay.cut(true);
      case "MUTE" -> relay.mute();
      case "FREEZE" -> relay.freeze();
      case "STOP", "STOP_NOW" -> run.join().stop("enough");
      default -> peer.end(Ending.valueOf(event));
    }
  }

  /** Lets an event happen as soon as this thread waits for something. */
  private void onceBlocked(String event) {
    Thread user = Thread.currentThread();
    FutureTask<?> task =
        new FutureTask<>(
            () -> {
              while (user.getState() == Thread.State.RUNNABLE
                  || user.getState() == Thread.State.BLOCKED) {
                LockSupport.parkNanos(1_000_000);
              }
              note(event + " happens");
              happen(event);
              return event;
            });
    events.add(task);
    Thread.startVirtualThread(task);
  }
}
