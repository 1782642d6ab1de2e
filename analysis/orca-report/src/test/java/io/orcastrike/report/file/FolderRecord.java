package io.orcastrike.report.file;

import io.orcastrike.result.Delivery;
import io.orcastrike.result.DroneInterval;
import io.orcastrike.result.RecordedInterval;
import io.orcastrike.result.RunInfo;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.SwarmInterval;
import io.orcastrike.spi.IntervalSink;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * An example of a third-party sink. It writes one file per interval, named by the interval's
 * identity.
 */
class FolderRecord implements IntervalSink {
  private final Path folder;
  private volatile long arrived;

  FolderRecord(Path folder) {
    this.folder = folder;
  }

  @Override
  public String name() {
    return "folder";
  }

  @Override
  public void check() throws IOException {
    Files.createDirectories(folder);
  }

  @Override
  public boolean isRequired() {
    return false;
  }

  @Override
  public void started(RunInfo info) throws IOException {
    check();
  }

  @Override
  public void recorded(RecordedInterval interval) throws IOException {
    Files.writeString(folder.resolve(id(interval)), "");
    arrived++;
  }

  /** Returns what no other interval is named. */
  String id(RecordedInterval interval) {
    return switch (interval) {
      case DroneInterval of -> "%s-%s".formatted(of.process(), of.number());
      case SwarmInterval of -> "swarm-%s".formatted(of.fromSecond());
    };
  }

  @Override
  public void ended(RunReport report) throws IOException {
    ResultJson.write(folder.resolve(ResultJson.NAME), report);
  }

  @Override
  public Delivery delivery() {
    return new Delivery(name(), true, arrived + " intervals arrived");
  }

  static List<String> intervals(Path folder) throws IOException {
    try (var files = Files.list(folder)) {
      return files
          .map(file -> file.getFileName().toString())
          .filter(name -> !name.equals(ResultJson.NAME))
          .sorted()
          .toList();
    }
  }
}
