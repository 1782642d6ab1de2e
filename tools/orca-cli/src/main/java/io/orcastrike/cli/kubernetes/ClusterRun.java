package io.orcastrike.cli.kubernetes;

import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.orcastrike.api.internal.ErrorMessage;
import io.orcastrike.cli.process.CliException;
import io.orcastrike.cli.process.SignalHandler;
import io.orcastrike.cli.process.TemporaryFile;
import io.orcastrike.cli.terminal.Console;
import io.orcastrike.result.Verdict;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/**
 * One run in a cluster, from its objects to its files.
 *
 * <p>Used by one thread at a time.
 */
public final class ClusterRun implements AutoCloseable {
  private static final String OF_RUN = "app.kubernetes.io/instance=";
  private static final String KINDS = "jobs,services,secrets,configmaps,poddisruptionbudgets";
  private static final String LEADER = "--container=leader";
  private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(1);

  /** As long as the leader waits for its drones. */
  private static final Duration MAX_START = Duration.ofMinutes(10);

  /**
   * A job retries a rejected pod several times in this time, while an earlier run frees a quota.
   */
  private static final Duration MAX_REJECTED = Duration.ofSeconds(20);

  /** As long as the leader waits for its results to be fetched. */
  private static final Duration MAX_OUTAGE = Duration.ofMinutes(5);

  private static final String RETRYING =
      "warning: cannot reach the cluster; retrying for up to %s min"
          .formatted(MAX_OUTAGE.toMinutes());

  /** Exists from the end of the run until the leader may exit. */
  private static final String UNFETCHED = "/runs/out/.unfetched";

  private final Kubectl kubectl;
  private final Console console;
  private final String name;
  private final Set<String> printed = ConcurrentHashMap.newKeySet();
  private boolean isDeleted; // guarded by this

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
  public synchronized void create(RunObjects objects) throws CliException, InterruptedException {
    Runtime.getRuntime().addShutdownHook(new Thread(this::close, "orca-kubernetes-exit"));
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
    // A pod in which only a sidecar is left must not hold up a drain. Kubernetes 1.25 lacks this
    // field, which it ignores in a patch, but would reject in the manifest.
    String policy = "spec: {unhealthyPodEvictionPolicy: AlwaysAllow}";
    kubectl.call("", "patch", "poddisruptionbudget", name, "--type=merge", "--patch", policy);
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

  /**
   * Waits for all pods to start, or for the leader to end. Prints what keeps pods from starting.
   *
   * @return the name of the leader's pod
   */
  public String awaitPods(int drones) throws CliException, InterruptedException {
    long start = System.nanoTime();
    long lastAccepted = start;
    while (System.nanoTime() - start < MAX_START.toNanos()) {
      List<PodState> pods = pods(askPatiently("(Forbidden)", listPods()));
      printObstacles(pods);
      List<ClusterWarning> warnings = warnings();
      warnings.forEach(warning -> printOnce(warning.text()));
      boolean allStarted = pods.stream().filter(pod -> !pod.isPending()).count() > drones;
      for (PodState pod : pods) {
        if (pod.isLeader() && (pod.hasEnded() || (allStarted && !pod.isPending()))) {
          return pod.name();
        }
        if (pod.lacksImage()) {
          throw notStarted(
              "the cluster cannot pull the image",
              "it was not pushed, or the cluster has no access to it",
              "orca kubernetes run --image registry.acme.com/orca:0.1.0 …");
        }
      }
      if (pods.size() > drones || warnings.stream().noneMatch(ClusterWarning::isRejection)) {
        lastAccepted = System.nanoTime();
      } else if (System.nanoTime() - lastAccepted > MAX_REJECTED.toNanos()) {
        throw notStarted(
            "the cluster accepted only %s of %s pods".formatted(pods.size(), drones + 1),
            "a quota, a LimitRange or an admission policy; see FailedCreate above",
            "--pod-limits cpu=2,memory=1Gi, --pod-requests cpu=1, or fewer --drones");
      }
      Thread.sleep(BETWEEN_LOOKS);
    }
    throw notStarted(
        "the pods did not start within %s min".formatted(MAX_START.toMinutes()),
        "the cluster has no room for them, or a warning above says why",
        "fewer --drones, or lower --pod-requests");
  }

  private CliException notStarted(String what, String cause, String remedy) {
    return new CliException(Verdict.NO_QUORUM, ErrorMessage.of(what, name, cause, remedy), null);
  }

  /** Returns no warnings if events cannot be read, since a run does not need them. */
  private List<ClusterWarning> warnings() throws InterruptedException {
    try {
      return ClusterWarning.of(
          name, kubectl.ask("", "get", "events", "-o", "json", "--field-selector=type=Warning"));
    } catch (CliException _) {
      printOnce("warning: cannot list events, so a pod that the cluster rejects is not reported");
      return List.of();
    }
  }

  private void printObstacles(List<PodState> pods) {
    pods.stream()
        .filter(pod -> !pod.obstacle().isEmpty())
        .forEach(pod -> printOnce(pod.name() + ": " + pod.obstacle()));
  }

  /** Prints a line unless it was already printed for another pod of the same job. */
  private void printOnce(String line) {
    if (printed.add(line.replaceAll("(-leader|-drone)-\\w{5}", "$1"))) {
      console.screen().line(line);
    }
  }

  private String[] listPods() {
    return new String[] {"get", "pods", "-o", "json", "--selector=" + OF_RUN + name};
  }

  private static List<PodState> pods(JsonNode list) {
    return list.path("items").valueStream().map(PodState::of).toList();
  }

  private PodState leader(String pod) throws CliException, InterruptedException {
    return PodState.of(askPatiently("(NotFound)", "get", "pod", pod, "-o", "json"));
  }

  /**
   * Waits for a cluster that does not answer, since the run goes on without its API server.
   *
   * @param hopeless the reason of a refusal that waiting would not change
   */
  private JsonNode askPatiently(String hopeless, String... arguments)
      throws CliException, InterruptedException {
    long start = System.nanoTime();
    while (true) {
      try {
        JsonNode answer = kubectl.ask("", arguments);
        printed.remove(RETRYING); // the next outage may have another reason
        return answer;
      } catch (CliException e) {
        String reason = String.valueOf(e.getMessage());
        if (reason.contains(hopeless) || System.nanoTime() - start > MAX_OUTAGE.toNanos()) {
          throw e;
        }
        if (printed.add(RETRYING)) { // not by its reason, which may include the time
          console.screen().line(RETRYING + ": " + reason.lines().findFirst().orElse(""));
        }
        Thread.sleep(BETWEEN_LOOKS);
      }
    }
  }

  /** Passes this process's signals on to the leader, until the result is closed. */
  public SignalHandler forwardSignals(String pod) {
    return SignalHandler.end(
        new SignalHandler.Target(
            _ -> Thread.ofVirtual().start(() -> signal(pod, "INT")),
            _ -> Thread.ofVirtual().start(() -> signal(pod, "TERM")),
            _ -> {}), // the leader counts signals too, and aborts at the second
        console.screen());
  }

  /** Spares a leader whose run has ended, because it would exit with the results. */
  private void signal(String pod, String signal) {
    String script = "[ -e %s ] || kill -%s 1".formatted(UNFETCHED, signal);
    try {
      kubectl.call("", "exec", LEADER, pod, "--", "/bin/bash", "-c", script);
    } catch (CliException e) {
      console.screen().line("cannot stop the leader: " + e.getMessage());
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Shows the run until its leader has ended, and fetches its files.
   *
   * @param terminal whether keys go to the leader, too
   * @param results where the files go; none are there when the run had none
   * @return the exit code of the run's verdict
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
    try {
      printObstacles(pods(kubectl.ask("", listPods())));
    } catch (CliException _) {
      printObstacles(List.of(leader)); // the verdict does not need the other pods
    }
    return leader.runExitCode();
  }

  /** Shows the leader's output until it exits or the connection drops. */
  private void show(String pod, boolean terminal, int lines)
      throws CliException, InterruptedException {
    ProcessBuilder call =
        terminal
            ? kubectl.process("attach", "--quiet", "--stdin", "--tty", LEADER, pod).inheritIO()
            : kubectl
                .process("logs", "--follow", "--tail=" + lines, LEADER, pod)
                .redirectErrorStream(true);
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

  /**
   * Polls for the results, because an idle connection to the cluster may be dropped. The leader is
   * released only once they are here: a command in the pod outlives a kubectl that was killed.
   */
  private void fetch(String pod, Path results)
      throws CliException, IOException, InterruptedException {
    Path archive = TemporaryFile.create("orca-results", ".tar");
    try {
      while (!leader(pod).hasEnded()) {
        Process asked =
            kubectl.start(
                kubectl
                    .process("exec", LEADER, pod, "--", "/opt/orca/results", "50", "keep")
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .redirectOutput(archive.toFile()));
        if (asked.waitFor() == 0 && extract(archive, results) && release(pod)) {
          return;
        }
        Thread.sleep(BETWEEN_LOOKS);
      }
    } finally {
      Files.deleteIfExists(archive);
    }
  }

  /** Lets the leader exit, and tells whether that is certain. */
  private boolean release(String pod) throws InterruptedException {
    try {
      kubectl.call("", "exec", LEADER, pod, "--", "rm", UNFETCHED);
      return true;
    } catch (CliException _) {
      return false;
    }
  }

  /** Returns false if a signal killed tar. */
  private static boolean extract(Path archive, Path results)
      throws IOException, InterruptedException {
    Files.createDirectories(results);
    Process tar =
        new ProcessBuilder("tar", "xf", archive.toString(), "-C", results.toString())
            .inheritIO()
            .start();
    if (tar.waitFor() != 0 && !Kubectl.wasSignalled(tar)) {
      throw new IOException("tar failed to extract into " + results);
    }
    return tar.exitValue() == 0;
  }

  /** Synchronized, so that the shutdown hook waits for a creation or deletion in progress. */
  @Override
  public synchronized void close() {
    if (isDeleted) {
      return;
    }
    isDeleted = true;
    try {
      kubectl.call("", "delete", KINDS, "--selector=" + OF_RUN + name, "--wait=false");
    } catch (CliException e) {
      console.screen().line("cannot delete the run's objects from the cluster: " + e.getMessage());
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
