package io.orcastrike.benchmarks.diagnosis.app;

import io.orcastrike.benchmarks.diagnosis.faults.Faults;
import io.orcastrike.benchmarks.diagnosis.faults.Site;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Service;

/** The events on sale. */
@Service
record Catalog(JdbcClient database, Faults faults) {
  String describe(int id) {
    faults.pass(Site.DESCRIBE);
    return database
        .sql("select name from event where id = ?")
        .param(id)
        .query(String.class)
        .single();
  }

  int price(int id) {
    faults.pass(Site.PRICE);
    return database.sql("select price from event where id = ?").param(id).query(int.class).single();
  }
}
