package io.orcastrike.core.internal.leader;

import io.orcastrike.result.Delivery;
import io.orcastrike.result.RecordedInterval;
import io.orcastrike.result.RunInfo;
import io.orcastrike.result.RunReport;
import io.orcastrike.spi.IntervalSink;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;

/** An interval sink that records its calls. A test can make them fail. */
public class NotedRecordSink implements IntervalSink {
  final Queue<String> calls = new ConcurrentLinkedQueue<>();
  public final Queue<RecordedInterval> intervals = new ConcurrentLinkedQueue<>();
  public final AtomicInteger closes = new AtomicInteger();
  public final CountDownLatch closed = new CountDownLatch(1);
  public final CountDownLatch began = new CountDownLatch(1);
  public volatile RunInfo info;
  public volatile RunReport report;
  public volatile boolean required;
  public volatile boolean complete = true;

  /** Does what a test wants at a call. */
  protected void on(String call) throws Exception {}

  private void note(String call) throws Exception {
    calls.add(call);
    on(call);
  }

  @Override
  public String name() {
    return "elsewhere";
  }

  @Override
  public void check() throws Exception {
    on("check");
  }

  @Override
  public boolean isRequired() {
    return required;
  }

  @Override
  public void started(RunInfo started) throws Exception {
    info = started;
    note("started");
  }

  @Override
  public void recorded(RecordedInterval interval) throws Exception {
    intervals.add(interval);
    began.countDown();
    note("recorded");
  }

  @Override
  public void ended(RunReport ended) throws Exception {
    report = ended;
    note("ended");
  }

  @Override
  public void close() throws Exception {
    closes.incrementAndGet();
    closed.countDown();
    note("closed");
  }

  @Override
  public Delivery delivery() {
    return new Delivery(name(), complete, intervals.size() + " intervals have arrived");
  }

  /** Returns the calls, those of intervals taken together. */
  public List<String> order() {
    List<String> order = new ArrayList<>();
    for (String call : calls) {
      if (order.isEmpty() || !call.equals("recorded") || !order.getLast().equals(call)) {
        order.add(call);
      }
    }
    return order;
  }
}
