package io.orcastrike.benchmarks.costs.app;

import java.time.Duration;
import java.util.stream.IntStream;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/** Two pages whose time can be adjusted: one waits, and one works. */
@RestController
class Billing {
  private final History history;
  private final Duration delay;
  private final int work;

  Billing(History history, @Value("${delay}") Duration delay, @Value("${work}") int work) {
    this.history = history;
    this.delay = delay;
    this.work = work;
  }

  /** Waits for {@code --delay}, as for a payment provider. */
  @GetMapping("/customers/{customer}/payment")
  String pay(@PathVariable("customer") int customer) throws InterruptedException {
    Thread.sleep(delay);
    return "paid by " + customer;
  }

  /** Loads the purchases of as many customers as {@code --work} says. */
  @GetMapping("/customers/{customer}/statement")
  int statement(@PathVariable("customer") int customer) {
    return IntStream.range(0, work).map(i -> history.page((customer + i) % 100).hashCode()).sum();
  }
}
