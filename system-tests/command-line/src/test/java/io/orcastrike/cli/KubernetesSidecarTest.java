package io.orcastrike.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code orca kubernetes run} in a cluster that adds a container to each pod, or fails. */
@Tag("slow")
@DisabledOnOs(OS.WINDOWS)
class KubernetesSidecarTest {
  private static final String RUNNING = "\"running\": {}";

  /** The leader exits with 99 once its results are fetched. Only its container has them. */
  private static final String KUBECTL =
      """
      #!/bin/sh
      leader='"running": {}'
      if [ -e fetched ]; then leader='"terminated": {"exitCode": 99}'; fi
      pod=$(printf '{
        "metadata": {"name": "leader-bcdfg", "labels": {"app.kubernetes.io/component": "leader"}},
        "status": {"phase": "Running", "containerStatuses": [
          {"name": "istio-proxy", "state": {%s}}, {"name": "leader", "state": {%s}}]}}' "$SIDECAR" "$leader")
      eval "$FAULT"
      case "$*" in
        'get pods'*) echo "{\\"items\\": [$pod, {}]}" ;;
        'get pod '*) echo "$pod" ;;
        logs*--container=leader*) echo 'the log of the leader' ;;
        exec*--container=leader*' rm '*) touch fetched ;;
        exec*--container=leader*) tar cf - bin ;;
        exec* | logs*) exit 1 ;;
        *) cat >/dev/null; echo {} ;;
      esac
      """;

  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(strings = {RUNNING, "\"terminated\": {\"exitCode\": 0}"})
  void exitsWithTheCodeOfTheLeader(String sidecar) throws Exception {
    assertRun(sidecar, "", "the log of the leader", 99);
  }

  @Test
  void letsPodsWithOnlyASidecarBeEvicted() throws Exception {
    assertRun(RUNNING, "echo \"$*\" >>calls", "the log of the leader", 99);

    assertThat(folder.resolve("calls"))
        .content()
        .containsPattern("patch poddisruptionbudget .*unhealthyPodEvictionPolicy: AlwaysAllow");
  }

  /** Each call fails once, and the list of pods always does once the results are here. */
  @Test
  void outlivesAnOutageOfTheApiServer() throws Exception {
    String fault =
        """
        case "$*" in
          'get pods'*) if [ -e fetched ] || mkdir 'failed list'; then exit 1; fi ;;
          'get pod '* | exec*) if mkdir "failed $1 ${5##*/}"; then exit 1; fi ;;
        esac
        """;
    assertRun(RUNNING, fault, "cannot reach the cluster", 99);
  }

  /** The user can then log in again, while the run waits. */
  @Test
  void namesTheReasonOfEachOutage() throws Exception {
    String fault =
        """
        if [ $2 = pods ] && mkdir refused; then echo 'connection refused' >&2; exit 1; fi
        if [ $2 = pod ] && mkdir expired; then echo '(Unauthorized)' >&2; exit 1; fi
        """;
    assertRun(RUNNING, fault, "5 min: kubectl get failed: (Unauthorized)", 99);
  }

  @Test
  void endsIfTheLeadersPodIsDeleted() throws Exception {
    String fault = "if [ $2 = pod ]; then echo 'Error from server (NotFound)' >&2; exit 1; fi";
    assertRun(RUNNING, fault, "(NotFound)", 3);
  }

  @Test
  void endsIfPodsMayNotBeListed() throws Exception {
    String fault = "if [ $2 = pods ]; then echo 'Error from server (Forbidden)' >&2; exit 1; fi";
    assertRun(RUNNING, fault, "(Forbidden)", 3);
  }

  private void assertRun(String sidecar, String fault, String text, int exitCode) throws Exception {
    Path bin = Files.createDirectory(folder.resolve("bin"));
    assertThat(Files.writeString(bin.resolve("kubectl"), KUBECTL).toFile().setExecutable(true))
        .isTrue();
    String path = bin + File.pathSeparator + System.getenv("PATH");
    Map<String, String> environment = Map.of("PATH", path, "SIDECAR", sidecar, "FAULT", fault);
    List<String> command = List.of("kubernetes", "run", "/in/the/image.jar");

    try (SwarmProcess run = SwarmProcess.start(folder, "run", environment, command)) {
      assertThat(run.awaitText(text).awaitEnd()).as("%s", run).isEqualTo(exitCode);
    }
  }
}
