package io.orcastrike.spi;

import io.orcastrike.result.Delivery;
import io.orcastrike.result.Progress;
import io.orcastrike.result.RecordedInterval;
import io.orcastrike.result.RunInfo;
import io.orcastrike.result.RunReport;

/** Makes any sink a required one; see {@link IntervalSink#required}. */
final class RequiredSink implements IntervalSink {
  private final ResultSink sink;
  private volatile boolean reported;

  RequiredSink(ResultSink sink) {
    this.sink = sink;
  }

  @Override
  public String name() {
    return sink.name();
  }

  @Override
  public boolean isRequired() {
    return true;
  }

  @Override
  public void check() throws Exception {
    if (sink instanceof IntervalSink intervals) {
      intervals.check();
    }
  }

  @Override
  public void refused(String drone, String reason) throws Exception {
    sink.refused(drone, reason);
  }

  @Override
  public void waiting(String reason) throws Exception {
    sink.waiting(reason);
  }

  @Override
  public void started(RunInfo info) throws Exception {
    sink.started(info);
  }

  @Override
  public void progressed(Progress progress) throws Exception {
    sink.progressed(progress);
  }

  @Override
  public void recorded(RecordedInterval interval) throws Exception {
    if (sink instanceof IntervalSink intervals) {
      intervals.recorded(interval);
    }
  }

  @Override
  public void ended(RunReport report) throws Exception {
    sink.ended(report);
    reported = true;
  }

  @Override
  public boolean isResultUnsaved() {
    return sink.isResultUnsaved();
  }

  @Override
  public Delivery delivery() {
    if (sink instanceof IntervalSink intervals) {
      return intervals.delivery();
    }
    boolean complete = reported;
    return new Delivery(name(), complete, complete ? "report delivered" : "report not delivered");
  }

  @Override
  public void close() throws Exception {
    sink.close();
  }
}
