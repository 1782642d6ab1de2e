package io.orcastrike.cli.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.orcastrike.api.internal.Resources;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/**
 * The Kubernetes objects of a run. They come from run.yaml, which is rendered from the Helm chart
 * with placeholders for test and image.
 *
 * <p>Used by one thread at a time.
 */
public final class RunObjects {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String TEST = "/test/TEST.java";

  private final List<ObjectNode> all;

  private RunObjects(List<ObjectNode> all) {
    this.all = all;
  }

  /** Returns the objects for the given run name and image. */
  public static RunObjects named(String run, String image) throws IOException {
    String text =
        Resources.text("run.yaml", RunObjects.class::getResourceAsStream)
            .replace("orca-run", run)
            .replace("IMAGE", image);
    return new RunObjects(
        new YAMLMapper().readerFor(ObjectNode.class).<ObjectNode>readValues(text).readAll());
  }

  /** Returns the leader's job, which gives the verdict and owns all other objects. */
  public ObjectNode leader() {
    return only("Job", "-leader");
  }

  /** Returns the job of the drones. */
  public ObjectNode drones() {
    return only("Job", "-drone");
  }

  /** Returns what the jobs need. */
  public List<ObjectNode> support() {
    return all.stream().filter(one -> !one.path("kind").asText().equals("Job")).toList();
  }

  /** Sets how many drones there are. */
  public RunObjects drones(int count) {
    ObjectNode spec = (ObjectNode) drones().path("spec");
    spec.put("parallelism", count).put("completions", count);
    ((ObjectNode) only("PodDisruptionBudget", "").path("spec")).put("minAvailable", count + 1);
    ArrayNode arguments = arguments(leader());
    arguments.set(indexOf(arguments, "--quorum") + 1, "" + count);
    arguments.set(indexOf(arguments, "--swarm-size=1"), "--swarm-size=" + count);
    return this;
  }

  /** Sets the leader's test, and the drone options that allow it. */
  public RunObjects test(String name, List<String> allowed) {
    ArrayNode lead = arguments(leader());
    lead.set(indexOf(lead, TEST), name);
    ArrayNode drone = arguments(drones());
    drone.remove(indexOf(drone, "--accept-inline"));
    allowed.forEach(drone::add);
    return this;
  }

  /** Adds options for both leader and drones. */
  public RunObjects both(List<String> options) {
    addLiterally(options, drones());
    return lead(options);
  }

  /** Adds options of {@code orca lead}. */
  public RunObjects lead(List<String> options) {
    addLiterally(options, leader());
    return this;
  }

  /** In an argument, Kubernetes replaces {@code $(NAME)} by a variable, and {@code $$} by $. */
  private static void addLiterally(List<String> options, ObjectNode job) {
    options.forEach(option -> arguments(job).add(option.replace("$", "$$")));
  }

  /** Gives all pods the environment that a Secret has. */
  public RunObjects secret(String name) {
    for (ObjectNode job : List.of(leader(), drones())) {
      container(job).putArray("envFrom").addObject().putObject("secretRef").put("name", name);
    }
    return this;
  }

  /** Sets resources of all pods, such as {@code cpu}. The others keep their defaults. */
  public RunObjects resources(Map<String, String> requests, Map<String, String> limits) {
    for (ObjectNode job : List.of(leader(), drones())) {
      requests.forEach(container(job).withObject("/resources/requests")::put);
      limits.forEach(container(job).withObject("/resources/limits")::put);
    }
    return this;
  }

  /** Sets the password of the run's Redis. */
  public RunObjects password(String password) {
    only("Secret", "").putObject("stringData").put("password", password);
    return this;
  }

  /** Shows the run only, not its summary; on a terminal, if there is one. */
  public RunObjects show(boolean terminal) {
    ObjectNode leader = container(leader());
    leader
        .putArray("command")
        .add("/bin/bash")
        .add("-c")
        .add("exec /opt/orca/entrypoint \"$@\" >/dev/null")
        .add("orca");
    if (terminal) {
      leader.put("stdin", true).put("tty", true);
      ((ArrayNode) leader.path("env"))
          .addObject()
          .put("name", "TERM")
          .put("value", "xterm-256color");
    }
    return this;
  }

  /** Adds the files that the test is made of, by their paths. */
  public RunObjects files(Map<String, byte[]> files) {
    ObjectNode map = JSON.createObjectNode().put("apiVersion", "v1").put("kind", "ConfigMap");
    ObjectNode metadata = only("Secret", "").path("metadata").deepCopy();
    ObjectNode volume =
        (ObjectNode) find(leader().at("/spec/template/spec/volumes"), "test").path("configMap");
    map.set("metadata", metadata.set("name", volume.path("name")));
    ObjectNode data = map.putObject("binaryData");
    ArrayNode items = volume.putArray("items");
    files.forEach(
        (path, bytes) -> {
          String key = "file-" + items.size(); // keys cannot be paths
          data.put(key, bytes);
          items.addObject().put("key", key).put("path", path);
        });
    all.add(map);
    return this;
  }

  private ObjectNode only(String kind, String end) {
    return all.stream()
        .filter(one -> one.path("kind").asText().equals(kind))
        .filter(one -> one.at("/metadata/name").asText().endsWith(end))
        .findFirst()
        .orElseThrow();
  }

  private static ObjectNode container(ObjectNode job) {
    return (ObjectNode) job.at("/spec/template/spec/containers/0");
  }

  private static ArrayNode arguments(ObjectNode job) {
    return (ArrayNode) container(job).path("args");
  }

  private static int indexOf(ArrayNode texts, String text) {
    for (int i = 0; i < texts.size(); i++) {
      if (texts.get(i).asText().equals(text)) {
        return i;
      }
    }
    throw new IllegalStateException("run.yaml has no " + text);
  }

  private static JsonNode find(JsonNode named, String name) {
    for (JsonNode one : named) {
      if (one.path("name").asText().equals(name)) {
        return one;
      }
    }
    throw new IllegalStateException("run.yaml has no " + name);
  }
}
