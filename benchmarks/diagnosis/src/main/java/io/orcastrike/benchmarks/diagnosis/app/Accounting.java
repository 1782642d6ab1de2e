package io.orcastrike.benchmarks.diagnosis.app;

import io.orcastrike.benchmarks.diagnosis.faults.Faults;
import io.orcastrike.benchmarks.diagnosis.faults.Partner;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.springframework.boot.CommandLineRunner;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/** A job that settles each event in a transaction, on more threads than there are connections. */
@Component
@ConditionalOnProperty(name = "fault.kind", havingValue = "background-job")
record Accounting(JdbcClient database, TransactionTemplate transaction, Partner bank, Faults faults)
    implements CommandLineRunner {
  @Override
  public void run(String... arguments) {
    faults.atOnset(this::settleAll);
  }

  private void settleAll() {
    ExecutorService workers = Executors.newFixedThreadPool(24);
    for (int id = 1; id <= 1000; id++) {
      int event = id;
      workers.execute(() -> transaction.executeWithoutResult(_ -> settle(event)));
    }
    workers.shutdown();
  }

  private void settle(int event) {
    String takings = "select coalesce(sum(price), 0) from reservation where event = ?";
    long amount = database.sql(takings).param(event).query(long.class).single();
    bank.call("transfer " + amount, Duration.ofMillis(1500));
  }
}
