package io.orcastrike.report.internal.html;

import io.orcastrike.report.internal.format.HtmlWriter;
import io.orcastrike.result.RunInfo;
import io.orcastrike.result.internal.SettingValues;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** What identifies a run: its test, parameters, versions and files. */
final class RunDetailsSection {
  private RunDetailsSection() {}

  static void write(HtmlWriter html, RunInfo info) {
    html.section("facts", "Run details");
    html.begin("dl");
    html.term("test", List.of(info.test()));
    html.term("run", List.of(info.runId()));
    html.term("parameters", pairs(info.parameters()));
    html.term("tags", pairs(info.tags()));
    html.term("note", info.note().isEmpty() ? List.of() : List.of(info.note()));
    SettingValues settings = SettingValues.of(info);
    SettingValues.table(List.of(settings)).stream()
        .filter(it -> settings.given().containsKey(it.key()))
        .forEach(it -> html.term(it.label(), List.of(settings.words(it))));
    html.term("seed", List.of(Long.toString(info.seed())));
    html.term("drones", info.drones().stream().limit(200).toList());
    html.term("versions", List.of("Orca " + info.orcaVersion(), "Java " + info.javaVersion()));
    html.term("started", List.of(info.startedAt().toString()));
    html.term(
        "files, SHA-256",
        info.lock().stream().limit(100).map(file -> file.name() + " " + file.sha256()).toList());
    html.end().end();
  }

  private static List<String> pairs(Map<String, String> map) {
    List<String> pairs = new ArrayList<>();
    new TreeMap<>(map).forEach((name, value) -> pairs.add(name + " = " + value));
    return pairs.stream().limit(100).toList();
  }
}
