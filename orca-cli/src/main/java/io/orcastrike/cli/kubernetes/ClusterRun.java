package io.orcastrike.cli.kubernetes;

import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.orcastrike.cli.process.CliException;
import io.orcastrike.cli.terminal.Console;
import io.orcastrike.result.Verdict;
import io.orcastrike.spi.ErrorMessage;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * One run in a cluster, from its objects to its files.
 *
 * <p>Used by one thread at a time.
 */
public final class ClusterRun implements AutoCloseable {
  private static final String OF_RUN = "app.kubernetes.io/instance=";
  private static final String KINDS = "jobs,services,secrets,configmaps,poddisruptionbudgets";
  private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(1);

  /** As long as the leader waits for its drones. */
  private static final Duration MAX_START = Duration.ofMinutes(10);

  private final Kubectl kubectl;
  private final Console console;
  private final String name;
  private final AtomicBoolean isDeleted = new AtomicBoolean();
  private final Set<String> printed = new HashSet<>();

  /** Creates a run. The caller must close it, which deletes its objects from the cluster. */
  public ClusterRun(Kubectl kubectl, Console console, String name) {
    this.kubectl = kubectl;
    this.console = console;
    this.name = name;
  }

  /**
   * Creates the objects. The leader precedes the drones, which may fill all nodes. The leader's job
   * owns the rest, so they are deleted with it.
   */
  public void create(RunObjects objects) throws CliException, InterruptedException {
    Runtime.getRuntime().addShutdownHook(new Thread(this::delete, "orca-kubernetes-exit"));
    apply(objects.support());
    JsonNode leader = kubectl.ask(objects.leader().toString(), "create", "-o", "json", "-f", "-");
    List<ObjectNode> others = new ArrayList<>(objects.support());
    others.add(objects.drones());
    for (ObjectNode other : others) {
      ((ObjectNode) other.path("metadata"))
          .putArray("ownerReferences")
          .addObject()
          .put("apiVersion", "batch/v1")
          .put("kind", "Job")
          .put("name", leader.at("/metadata/name").asText())
          .put("uid", leader.at("/metadata/uid").asText());
    }
    apply(others);
  }

  /**
   * Applies server-side. Otherwise kubectl copies each object into an annotation, limited to 256
   * KB.
   */
  private void apply(List<ObjectNode> objects) throws CliException, InterruptedException {
    String list =
        objects.stream()
            .map(ObjectNode::toString)
            .collect(joining(",", "{\"apiVersion\":\"v1\",\"kind\":\"List\",\"items\":[", "]}"));
    kubectl.call(list, "apply", "--server-side", "-f", "-");
  }

  /** Waits for the leader's pod to run and returns its name. Prints why pods are pending. */
  public String awaitLeader() throws CliException, InterruptedException {
    long end = System.nanoTime() + MAX_START.toNanos();
    boolean isLate = false;
    while (System.nanoTime() < end) {
      List<PodState> pods = pods();
      for (PodState pod : pods) {
        if (!pod.obstacle().isEmpty() && printed.add(pod.name() + pod.obstacle())) {
          console.screen().line(pod.name() + ": " + pod.obstacle());
        }
        if (pod.lacksImage()) {
          String text =
              ErrorMessage.of(
                  "the cluster cannot pull the image",
                  pod.name(),
                  "it was not pushed, or the cluster has no access to it",
                  "orca kubernetes run --image registry.acme.com/orca:0.1.0 …");
          throw new CliException(Verdict.NO_QUORUM, text, null);
        }
      }
      for (PodState pod : pods) {
        if (pod.isLeader() && !pod.isPending()) {
          if (isLate) {
            return pod.name();
          }
          isLate = true; // poll once more, to report why drones are pending
        }
      }
      Thread.sleep(BETWEEN_LOOKS);
    }
    throw new CliException(
        Verdict.NO_QUORUM,
        "the leader did not start within " + MAX_START.toMinutes() + " min",
        null);
  }

  private List<PodState> pods() throws CliException, InterruptedException {
    List<PodState> pods = new ArrayList<>();
    JsonNode found = kubectl.ask("", "get", "pods", "-o", "json", "--selector=" + OF_RUN + name);
    found.path("items").forEach(pod -> pods.add(PodState.of(pod)));
    return pods;
  }

  private PodState leader(String pod) throws CliException, InterruptedException {
    return PodState.of(kubectl.ask("", "get", "pod", pod, "-o", "json"));
  }

  /**
   * Shows the run until its leader has ended, and fetches its files.
   *
   * @param terminal whether keys go to the leader, too
   * @param results where the files go; none are there when the run had none
   * @return the leader's exit code
   */
  public int follow(String pod, boolean terminal, Path results)
      throws CliException, InterruptedException, IOException {
    FutureTask<Void> fetching =
        new FutureTask<>(
            () -> {
              fetch(pod, results);
              return null;
            });
    Thread.ofVirtual().start(fetching);
    PodState leader = leader(pod);
    for (int lines = -1; !leader.hasEnded() || lines < 0; lines = 0) { // -1: the whole log
      if (lines < 0 || !fetching.isDone()) { // else it has ended, and the cluster will soon know
        show(pod, terminal && !leader.hasEnded(), lines);
      }
      Thread.sleep(BETWEEN_LOOKS);
      leader = leader(pod);
    }
    try {
      fetching.get();
    } catch (ExecutionException e) {
      throw new IOException("cannot fetch the results: " + e.getCause(), e);
    }
    return leader.exitCode().orElse(Verdict.NOT_COMPLETED.exitCode());
  }

  /** Shows the leader's output until it exits or the connection drops. */
  private void show(String pod, boolean terminal, int lines)
      throws CliException, InterruptedException {
    ProcessBuilder call =
        terminal
            ? kubectl
                .process("attach", "--quiet", "--stdin", "--tty", "--container=leader", pod)
                .inheritIO()
            : kubectl.process("logs", "--follow", "--tail=" + lines, pod).redirectErrorStream(true);
    Process shown = kubectl.start(call);
    try {
      if (!terminal) {
        print(shown);
      }
      shown.waitFor();
    } finally {
      shown.destroy();
    }
  }

  private void print(Process log) {
    try (BufferedReader lines = log.inputReader()) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        console.screen().line(line);
      }
    } catch (IOException e) {
      console.screen().line("the leader's log ended: " + e.getMessage());
    }
  }

  /** Polls for the results, because an idle connection to the cluster may be dropped. */
  private void fetch(String pod, Path results)
      throws CliException, IOException, InterruptedException {
    Path archive = Files.createTempFile("orca-results", ".tar");
    try {
      while (!leader(pod).hasEnded()) {
        Process asked =
            kubectl.start(
                kubectl
                    .process("exec", pod, "--", "/opt/orca/results", "50")
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .redirectOutput(archive.toFile()));
        if (asked.waitFor() == 0) {
          Files.createDirectories(results);
          int status =
              new ProcessBuilder("tar", "xf", archive.toString(), "-C", results.toString())
                  .inheritIO()
                  .start()
                  .waitFor();
          if (status != 0) {
            throw new IOException("tar failed to extract into " + results);
          }
          return;
        }
        Thread.sleep(BETWEEN_LOOKS);
      }
    } finally {
      Files.deleteIfExists(archive);
    }
  }

  @Override
  public void close() {
    delete();
  }

  private void delete() {
    if (isDeleted.getAndSet(true)) {
      return;
    }
    try {
      kubectl.call("", "delete", KINDS, "--selector=" + OF_RUN + name, "--wait=false");
    } catch (CliException e) {
      console.screen().line("cannot delete the run's objects from the cluster: " + e.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
