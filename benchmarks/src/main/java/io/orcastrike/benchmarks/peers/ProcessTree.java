package io.orcastrike.benchmarks.peers;

import java.io.Closeable;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A process that was started here, with all that it started in turn; what it costs, as Linux tells.
 *
 * <p>Used by one thread.
 */
final class ProcessTree implements Closeable {
  private static final double TICKS_A_SECOND = 100; // the unit of /proc on every Linux
  private static final int USER_TIME = 11; // index after the name, which may contain spaces
  private static final long PAGE_BYTES = 4_096;
  private static final String COMPILER = " CompilerThre"; // Linux cuts the name
  private static final Pattern SWITCHES = Pattern.compile("voluntary_ctxt_switches:\\s+(\\d+)");

  private final Process process;

  ProcessTree(Process process) {
    this.process = process;
  }

  boolean isAlive() {
    return process.isAlive();
  }

  /** Waits until it has ended, and tells whether it has. */
  boolean await(Duration max) throws InterruptedException {
    return process.waitFor(max.toNanos(), TimeUnit.NANOSECONDS);
  }

  int exitValue() {
    return process.exitValue();
  }

  /** Returns the processor time so far, of children that have ended too. */
  double cpuSeconds() {
    double ticks = 0;
    for (ProcessHandle one : all()) {
      ticks += ticks(read(one, "stat"), 4);
    }
    return ticks / TICKS_A_SECOND;
  }

  /**
   * Lets the JIT compilers use both processors, but only while those are idle. So the load does not
   * delay the warm-up, and the compilers do not delay the target.
   */
  void unpinCompilers() throws IOException, InterruptedException {
    for (Map.Entry<String, String> thread : readThreads("comm").entrySet()) {
      if (thread.getValue().endsWith(COMPILER)) {
        run("taskset", "-p", "-c", "0,1", thread.getKey());
        run("chrt", "--idle", "-p", "0", thread.getKey());
      }
    }
  }

  private static void run(String... command) throws IOException, InterruptedException {
    if (new ProcessBuilder(command).redirectOutput(Redirect.DISCARD).start().waitFor() != 0) {
      throw new IOException(String.join(" ", command) + " failed");
    }
  }

  /** Measures processor time from when it was started. */
  @FunctionalInterface
  interface Stopwatch {
    CpuTime seconds();
  }

  /** Starts a stopwatch that is exact to far less than a tick, unless threads end meanwhile. */
  Stopwatch stopwatch() {
    double coarseBefore = cpuSeconds();
    Map<String, String> before = readThreads("schedstat");
    return () -> {
      Map<String, String> now = readThreads("schedstat");
      double coarse = cpuSeconds() - coarseBefore;
      Map<String, String> names = readThreads("comm");
      double total = 0;
      double compiling = 0;
      for (String thread : now.keySet()) {
        double seconds = Math.max(0, scheduled(now, thread) - scheduled(before, thread));
        total += seconds;
        compiling += names.getOrDefault(thread, "").endsWith(COMPILER) ? seconds : 0;
      }
      // Only the ticks include threads that have ended. User and system time are each rounded.
      return new CpuTime(Math.max(total, coarse - 2 / TICKS_A_SECOND) - compiling, compiling);
    };
  }

  private static double scheduled(Map<String, String> schedstats, String thread) {
    String nanos = schedstats.getOrDefault(thread, "").split(" ", 2)[0];
    return nanos.isEmpty() ? 0 : Long.parseLong(nanos) / 1e9;
  }

  /** Returns the processor time so far of the JIT compilers of its JVMs. */
  double jitSeconds() {
    return threadSeconds(COMPILER);
  }

  /** Returns the processor time so far of the thread that runs a JVM's serial garbage collector. */
  double collectorSeconds() {
    return threadSeconds("VM Thread");
  }

  /** Returns how often its living threads have left a processor, voluntarily or not. */
  long contextSwitches() {
    return readThreads("status").values().stream()
        .flatMap(status -> SWITCHES.matcher(status).results())
        .mapToLong(match -> Long.parseLong(match.group(1)))
        .sum();
  }

  private double threadSeconds(String endOfName) {
    return readThreads("stat").values().stream()
        .filter(stat -> stat.contains(endOfName + ")"))
        .mapToDouble(stat -> ticks(stat, 2) / TICKS_A_SECOND)
        .sum();
  }

  /** Reads the file of this name for each thread, by its id. */
  private Map<String, String> readThreads(String name) {
    Map<String, String> texts = new HashMap<>();
    for (ProcessHandle one : all()) {
      String[] threads = Path.of("/proc", Long.toString(one.pid()), "task").toFile().list();
      for (String thread : threads == null ? new String[0] : threads) {
        texts.put(thread, read(one, "task/" + thread + "/" + name));
      }
    }
    return texts;
  }

  /** Adds up so many of: user time, system time, and the same of children that have ended. */
  private static double ticks(String stat, int times) {
    String[] fields = stat.substring(stat.lastIndexOf(')') + 1).trim().split(" ", -1);
    double ticks = 0;
    for (int i = USER_TIME; i < USER_TIME + times && i < fields.length; i++) {
      ticks += Double.parseDouble(fields[i]);
    }
    return ticks;
  }

  /** Returns the memory that is in use now. */
  long residentBytes() {
    long pages = 0;
    for (ProcessHandle one : all()) {
      String[] fields = read(one, "statm").split(" ", -1);
      pages += fields.length < 2 ? 0 : Long.parseLong(fields[1]);
    }
    return pages * PAGE_BYTES;
  }

  /** Ends all of them. */
  @Override
  public void close() {
    List<ProcessHandle> all = all();
    all.forEach(ProcessHandle::destroyForcibly);
    all.forEach(one -> one.onExit().join());
  }

  private List<ProcessHandle> all() {
    return Stream.concat(Stream.of(process.toHandle()), process.descendants()).toList();
  }

  /** Returns nothing of a process that is gone. */
  private static String read(ProcessHandle process, String name) {
    try {
      return Files.readString(Path.of("/proc", Long.toString(process.pid()), name)).trim();
    } catch (IOException _) {
      return "";
    }
  }
}
