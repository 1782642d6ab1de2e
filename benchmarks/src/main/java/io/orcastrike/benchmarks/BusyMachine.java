package io.orcastrike.benchmarks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * What a run comes to on a machine that is busy with something else: beside four processes for each
 * processor that never rest, of the lowest and of the same priority, and on a single processor. Any
 * command of {@code orca} is run, such as {@code demo}, which should pass; without one, a load
 * whose target is always quicker than its bound, by so little that a starved generator cannot tell.
 */
public final class BusyMachine {
  private static final int FOR_EACH_PROCESSOR = 4;

  private BusyMachine() {}

  /** Neighbours that a run has. */
  @SuppressWarnings("ImmutableEnumChecker") // made by List.of
  private enum Beside {
    NOBODY(List.of(), List.of()),
    LOW_PRIORITY(List.of("nice", "-n", "19"), List.of()),
    SAME_PRIORITY(List.of("nice", "-n", "0"), List.of()),
    NOBODY_ON_ONE_PROCESSOR(List.of(), List.of("taskset", "-c", "0"));

    private final List<String> neighbours;
    private final List<String> run;

    Beside(List<String> neighbours, List<String> run) {
      this.neighbours = neighbours;
      this.run = run;
    }
  }

  /** Runs it; the arguments are the number of rounds, 3 by default, and a command of orca. */
  public static void main(String... arguments) throws Exception {
    Path folder = Files.createTempDirectory("orca-busy");
    List<String> orca = new ArrayList<>();
    orca.add(Path.of(System.getProperty("orca.root"), "orca").toString());
    if (arguments.length > 1) {
      orca.addAll(Arrays.asList(arguments).subList(1, arguments.length));
    } else {
      Path jar = folder.resolve("near-the-bound.jar");
      Programs.packTest(NearTheBound.class, jar);
      orca.addAll(List.of("run", jar.toString()));
    }
    orca.addAll(List.of("--quiet", "--out", folder.resolve("out").toString()));
    System.out.println("verdicts of " + String.join(" ", orca));
    for (Beside beside : Beside.values()) {
      Map<String, Integer> verdicts = new TreeMap<>();
      List<Process> neighbours = neighbours(beside);
      try {
        for (int round = 0; round < Programs.rounds(arguments); round++) {
          verdicts.merge(verdict(beside, orca, folder), 1, Integer::sum);
        }
      } finally {
        neighbours.forEach(Process::destroy); // timeout ends its child, too
      }
      System.out.printf(
          "%-24s %s%n", beside.name().toLowerCase(Locale.ROOT).replace('_', ' '), verdicts);
    }
  }

  private static List<Process> neighbours(Beside beside) throws IOException {
    List<Process> neighbours = new ArrayList<>();
    if (!beside.neighbours.isEmpty()) {
      for (int i = 0; i < FOR_EACH_PROCESSOR * Runtime.getRuntime().availableProcessors(); i++) {
        List<String> command = new ArrayList<>(beside.neighbours);
        command.addAll(List.of("timeout", "30m", "sh", "-c", "while :; do :; done"));
        neighbours.add(new ProcessBuilder(command).start());
      }
    }
    return neighbours;
  }

  /** Returns the first word of what the run prints. */
  private static String verdict(Beside beside, List<String> orca, Path folder)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(beside.run);
    command.addAll(orca);
    Path output = folder.resolve("said");
    Process process =
        new ProcessBuilder(command)
            .redirectOutput(output.toFile())
            .redirectError(folder.resolve("log").toFile())
            .start();
    try {
      if (!process.waitFor(5, TimeUnit.MINUTES)) {
        return "timed out";
      }
      return Files.readString(output).lines().findFirst().orElse("nothing").split("  ", 2)[0];
    } finally {
      process.destroyForcibly();
    }
  }
}
