package io.orcastrike.cli.doctor;

import io.orcastrike.spi.IntervalSink;
import io.orcastrike.spi.ResultSink;
import java.util.List;

/**
 * Checks that a sink accepts results, as a run does before it starts.
 *
 * @param address for display
 */
record SinkCheck(String address, ResultSink sink) implements Check {

  @Override
  public List<CheckOutcome> run() throws InterruptedException {
    try (sink) {
      if (!(sink instanceof IntervalSink checkable)) {
        return List.of(CheckOutcome.ok("sink", address + " is loaded; it has no connection test"));
      }
      checkable.check();
      return List.of(CheckOutcome.ok("sink", address + " is set up and accessible"));
    } catch (InterruptedException e) {
      throw e;
    } catch (Exception e) {
      return List.of(
          CheckOutcome.trouble(
              "sink",
              String.valueOf(e.getMessage()),
              "check the address, and the credentials and their privileges"));
    }
  }
}
