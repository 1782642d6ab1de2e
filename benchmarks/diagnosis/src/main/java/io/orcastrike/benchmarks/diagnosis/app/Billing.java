package io.orcastrike.benchmarks.diagnosis.app;

import io.orcastrike.benchmarks.diagnosis.faults.Faults;
import io.orcastrike.benchmarks.diagnosis.faults.Partner;
import io.orcastrike.benchmarks.diagnosis.faults.Site;
import java.time.Duration;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Service;

/** Reservations and their payment. */
@Service
record Billing(JdbcClient database, Partner payments, Faults faults) {
  int reserve(int event, int price) {
    faults.pass(Site.RESERVE);
    return database
        .sql("insert into reservation (event, price) values (?, ?) returning id")
        .params(event, price)
        .query(int.class)
        .single();
  }

  void charge(int price) {
    faults.pass(Site.CHARGE);
    payments.call("charge " + price, Duration.ofMillis(20));
  }
}
