package io.orcastrike.report.compare;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.compare.Comparison.Difference;
import io.orcastrike.report.internal.parameter.ComparedParameters;
import io.orcastrike.result.LockedFile;
import io.orcastrike.result.ProbeResult;
import io.orcastrike.result.RunInfo;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.internal.Setting;
import io.orcastrike.result.internal.SettingValues;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Finds the differences in the setup of two runs. */
final class SetupDifferences {
  private static final int MAX_FILES = 20;
  private static final int DIGITS = 12;
  private static final int MAX_EDITS = 8;

  private SetupDifferences() {}

  static Map<String, String> parameters(RunReport run, Set<String> ignored) {
    return ComparedParameters.of(run.info(), ignored);
  }

  static List<Difference> differences(RunReport before, RunReport after, Set<String> ignored) {
    RunInfo first = before.info();
    RunInfo second = after.info();
    List<Difference> found = new ArrayList<>();
    add(found, "plan", first.plan(), second.plan());
    add(found, "test", first.test(), second.test());
    addFiles(found, first.lock(), second.lock());
    addEach(found, "parameter ", parameters(before, ignored), parameters(after, ignored));
    SettingValues from = SettingValues.of(first);
    SettingValues to = SettingValues.of(second);
    for (Setting<?> it : SettingValues.table(List.of(from, to))) {
      add(found, it.label(), from.words(it), to.words(it));
    }
    add(found, "planned", seconds(first), seconds(second));
    add(found, "workloads", names(before), names(after));

    add(found, "probes", String.join(", ", probes(before)), String.join(", ", probes(after)));
    add(found, "drones", first.drones().size() + "", second.drones().size() + "");
    add(found, "Orca", first.orcaVersion(), second.orcaVersion());
    addDroneVersions(found, before, after);
    add(found, "Java", first.javaVersion(), second.javaVersion());
    addEach(found, "", before.setup(), after.setup());
    addEach(found, "tag ", first.tags(), second.tags());
    return found;
  }

  /** Leaves out versions that are unknown, or that only repeat those of the leaders. */
  private static void addDroneVersions(List<Difference> to, RunReport before, RunReport after) {
    String was = droneVersions(before);
    String is = droneVersions(after);
    boolean likeLeaders =
        was.equals(before.info().orcaVersion()) && is.equals(after.info().orcaVersion());
    if (!was.isEmpty() && !is.isEmpty() && !likeLeaders) {
      add(to, "Orca on drones", was, is);
    }
  }

  private static String droneVersions(RunReport run) {
    return run.drones().stream()
        .flatMap(drone -> drone.orcaVersion().stream())
        .distinct()
        .sorted()
        .collect(Collectors.joining(", "));
  }

  /** Returns a sentence on how the test itself has changed, if it has. */
  static Optional<String> ofTest(RunReport before, RunReport after, List<String> testChanges) {
    List<Difference> files = new ArrayList<>();
    addEach(files, "", digests(before.info().lock()), digests(after.info().lock()));
    List<String> edits = new ArrayList<>(OfferedLoad.rises(before, after));
    edits.addAll(testChanges);
    files.forEach(file -> edits.add(file.what() + " differs"));
    String listed = edits.stream().limit(MAX_EDITS).collect(Collectors.joining("; "));
    String more =
        edits.size() > MAX_EDITS ? "; and %s more".formatted(edits.size() - MAX_EDITS) : "";
    return edits.isEmpty()
        ? Optional.empty()
        : Optional.of("The test has changed: %s%s.".formatted(listed, more));
  }

  private static void add(List<Difference> to, String what, String before, String after) {
    if (!before.equals(after)) {
      to.add(new Difference(what, before, after));
    }
  }

  private static void addEach(
      List<Difference> to, String kind, Map<String, String> before, Map<String, String> after) {
    TreeSet<String> names = new TreeSet<>(before.keySet());
    names.addAll(after.keySet());
    for (String name : names) {
      add(to, kind + name, before.getOrDefault(name, ""), after.getOrDefault(name, ""));
    }
  }

  private static void addFiles(
      List<Difference> to, List<LockedFile> before, List<LockedFile> after) {
    List<Difference> files = new ArrayList<>();
    addEach(files, "file ", digests(before), digests(after));
    to.addAll(files.subList(0, Math.min(MAX_FILES, files.size())));
    if (files.size() > MAX_FILES) {
      to.add(new Difference("files", "", files.size() - MAX_FILES + " more differ"));
    }
  }

  /** Returns the digests by file name, joining those of files with the same name. */
  private static Map<String, String> digests(List<LockedFile> lock) {
    Map<String, String> digests = new LinkedHashMap<>();
    for (LockedFile file : lock) {
      String digest = file.sha256().substring(0, Math.min(DIGITS, file.sha256().length()));
      digests.merge(file.name(), digest, (one, other) -> one + " " + other);
    }
    return digests;
  }

  private static String seconds(RunInfo info) {
    return Formats.duration(info.planned());
  }

  private static String names(RunReport report) {
    return String.join(", ", new TreeSet<>(report.workloads().keySet()));
  }

  private static List<String> probes(RunReport report) {
    return report.probes().stream().map(ProbeResult::type).sorted().toList();
  }
}
