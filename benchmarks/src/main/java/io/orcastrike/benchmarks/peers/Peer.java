package io.orcastrike.benchmarks.peers;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A load generator: a folder with a script named {@code peer}, whose first argument says what to
 * do.
 *
 * @param name of its folder
 * @param title how tables call it
 * @param works the kinds of work that it can do
 * @param isJvm whether it runs on a JVM, which needs a long warm-up
 */
record Peer(Site site, String name, String title, List<String> works, boolean isJvm) {
  private static final Duration TO_INSTALL = Duration.ofMinutes(10);
  private static final Duration TO_TELL = Duration.ofMinutes(1);
  private static final int SHORT_WARM_UP = 3;

  /** Returns the names of all folders that hold one. */
  static List<String> names(Site site) throws IOException {
    try (Stream<Path> folders = Files.list(site.peers())) {
      return folders
          .filter(folder -> Files.isExecutable(folder.resolve("peer")))
          .map(folder -> folder.getFileName().toString())
          .sorted()
          .toList();
    }
  }

  /**
   * Installs one and asks what it is.
   *
   * @throws IOException if it cannot be had here; the message says what to do
   */
  static Peer install(Site site, String name) throws IOException, InterruptedException {
    Files.createDirectories(site.installed(name));
    Peer unknown = new Peer(site, name, name, List.of(), false);
    unknown.output("install", Map.of(), TO_INSTALL);
    List<String> title = unknown.output("title", Map.of(), TO_TELL);
    List<String> works = unknown.output("works", Map.of(), TO_TELL);
    boolean isJvm = unknown.output("runtime", Map.of(), TO_TELL).contains("jvm");
    return new Peer(site, name, title.getFirst(), List.of(works.getFirst().split(" ", -1)), isJvm);
  }

  /** Returns the same, with its files in the folder of another site. */
  Peer at(Site other) {
    return new Peer(other, name, title, works, isJvm);
  }

  boolean can(String work) {
    return works.contains(work);
  }

  /** Returns the seconds of its warm-up, given those that a JVM gets. */
  int warmUp(int jvmSeconds) {
    return isJvm ? jvmSeconds : Math.min(jvmSeconds, SHORT_WARM_UP);
  }

  /** Starts it, on the generator's processor. */
  ProcessTree start(Work work, int port) throws IOException {
    return site.pinned(command("start"), environment(work.environment(port)), log("start"));
  }

  /** Starts it on all processors, as a user does who waits for it. */
  ProcessTree startFree(Work work, int port) throws IOException {
    return site.free(command("start"), environment(work.environment(port)), log("start"));
  }

  /** Returns what it reports of the work it did last. */
  Reported reported(Work work, int port) throws IOException, InterruptedException {
    return Reported.of(output("result", work.environment(port), TO_TELL));
  }

  /** Returns the files and folders that make up its installation. */
  List<Path> files() throws IOException, InterruptedException {
    return output("files", Map.of(), TO_TELL).stream().map(Path::of).toList();
  }

  /** Returns the last lines that it printed while it worked, to explain what went wrong. */
  String lastOutput() throws IOException {
    List<String> lines = Files.readAllLines(log("start"));
    return String.join(" / ", lines.subList(Math.max(0, lines.size() - 3), lines.size()));
  }

  private List<String> output(String what, Map<String, String> more, Duration max)
      throws IOException, InterruptedException {
    Path log = log(what);
    try (ProcessTree script = site.free(command(what), environment(more), log)) {
      boolean ended = script.await(max);
      List<String> lines = Files.readAllLines(log);
      if (!ended) {
        throw new IOException("%s timed out after %s s".formatted(what, max.toSeconds()));
      }
      if (script.exitValue() != 0) {
        throw new IOException(lines.isEmpty() ? what + " failed" : lines.getLast());
      }
      return lines;
    }
  }

  private List<String> command(String what) {
    return List.of(site.peers().resolve(name).resolve("peer").toString(), what);
  }

  private Map<String, String> environment(Map<String, String> more) throws IOException {
    Path out = Files.createDirectories(site.out().resolve(name));
    Map<String, String> all = new HashMap<>(more);
    all.put("PEER_INSTALLED", site.installed(name).toString());
    all.put("PEER_OUT", out.toString());
    return all;
  }

  private Path log(String what) throws IOException {
    return Files.createDirectories(site.out().resolve(name)).resolve(what + ".log");
  }
}
