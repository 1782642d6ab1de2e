package io.orcastrike.cli.doctor;

import io.orcastrike.spi.IntervalSink;
import java.util.List;

/**
 * Checks that a sink accepts results, as a run does before it starts.
 *
 * @param address for display
 */
record SinkCheck(String address, IntervalSink sink) implements Check {

  @Override
  public List<Diagnosis> run() throws InterruptedException {
    try (sink) {
      sink.check();
      return List.of(Diagnosis.ok("sink", address + " is set up and accessible"));
    } catch (InterruptedException e) {
      throw e;
    } catch (Exception e) {
      return List.of(
          Diagnosis.trouble(
              "sink",
              String.valueOf(e.getMessage()),
              "orca es setup; see docs/elasticsearch.md for the required privileges"));
    }
  }
}
