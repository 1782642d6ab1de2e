package io.orcastrike.spi;

import io.orcastrike.result.Delivery;
import io.orcastrike.result.RecordedInterval;
import io.orcastrike.result.RunReport;

/** Makes any sink a required one; see {@link IntervalSink#required}. */
final class RequiredSink extends ForwardingSink implements IntervalSink {
  private final ResultSink sink;
  private volatile boolean reported;

  RequiredSink(ResultSink sink) {
    super(sink);
    this.sink = sink;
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
  public boolean keepsRunState() {
    return true;
  }

  @Override
  public Delivery delivery() {
    if (sink instanceof IntervalSink intervals) {
      return intervals.delivery();
    }
    boolean complete = reported;
    return new Delivery(name(), complete, complete ? "report accepted" : "report not delivered");
  }
}
