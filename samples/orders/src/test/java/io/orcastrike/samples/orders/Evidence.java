package io.orcastrike.samples.orders;

import io.orcastrike.samples.orders.OrderService.Entry;
import io.orcastrike.samples.orders.OrderService.Event;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** What happened to the orders according to the service's log and the database, without Orca. */
record Evidence(List<String> acknowledged, List<String> rows, List<String> duplicates) {

  static Evidence of(OrderService service, Postgres postgres) throws SQLException {
    return new Evidence(
        service.log(Event.ACKNOWLEDGED).stream().map(Entry::ref).toList(),
        query(postgres, "select ref from orders"),
        query(postgres, "select ref from orders group by ref having count(*) > 1"));
  }

  /** Returns the orders that were acknowledged and have no row. */
  List<String> missing() {
    return acknowledged.stream().filter(ref -> !rows.contains(ref)).toList();
  }

  /** Returns the orders that have a row and were not acknowledged. */
  List<String> storedAnyway() {
    return rows.stream().distinct().filter(ref -> !acknowledged.contains(ref)).toList();
  }

  /** Returns the first column of a statement's result. */
  static List<String> query(Postgres postgres, String sql) throws SQLException {
    try (Connection connection = DriverManager.getConnection(postgres.url());
        ResultSet rows = connection.createStatement().executeQuery(sql)) {
      List<String> values = new ArrayList<>();
      while (rows.next()) {
        values.add(rows.getString(1));
      }
      return values;
    }
  }
}
