package io.orcastrike.samples.orders;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.zaxxer.hikari.HikariDataSource;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.postgresql.ds.PGSimpleDataSource;

/**
 * The system under test: {@code POST /orders} takes an item from the stock and stores the order. It
 * does not recognize an order that it has seen before.
 *
 * <p>Safe for use by many threads.
 */
final class OrderService implements AutoCloseable {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String SCHEMA =
      """
      drop table if exists stock, orders;
      create table stock (item int primary key, initial int not null, available int not null);
      create table orders (ref text not null, item int not null);
      insert into stock select item, 1000000, 1000000 from generate_series(0, 9) item
      """;
  private static final String PLACE_ORDER =
      """
      with taken as (
        update stock set available = available - 1 where item = ? and available > 0 returning item)
      insert into orders select ?, item from taken
      """;

  private final Map<Event, List<Entry>> log = new EnumMap<>(Event.class);
  private final HikariDataSource pool = new HikariDataSource();
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final HttpServer server;
  private final Fault fault;

  /** What happens to an order, in this sequence. */
  enum Event {
    RECEIVED,
    COMMITTED,
    /** Logged just before the answer is sent. */
    ACKNOWLEDGED
  }

  /** An entry of the log. Those of each event are numbered from 1. */
  record Entry(Event event, int number, String ref, Instant time) {
    boolean is(Event expected, int nth) {
      return event == expected && number == nth;
    }
  }

  /** Disturbs the service. It is called with each new entry of the log, on the request's thread. */
  interface Fault {
    /**
     * Returns to let the request continue.
     *
     * @throws SQLException to answer with status 503
     * @throws IOException to close the connection without an answer
     */
    void after(Entry entry) throws SQLException, IOException, InterruptedException;
  }

  record Order(String ref, int item) {}

  /**
   * Creates the tables anew, and starts the service on a free port of the loopback interface.
   *
   * @param database a JDBC URL
   * @param synchronousCommit PostgreSQL's setting for orders: {@code on} or {@code off}
   */
  OrderService(String database, String synchronousCommit, Fault fault)
      throws IOException, SQLException {
    this.fault = fault;
    PGSimpleDataSource source = new PGSimpleDataSource();
    source.setUrl(database);
    try (Connection connection = source.getConnection();
        Statement statement = connection.createStatement()) {
      statement.execute(SCHEMA);
    }
    source.setOptions("-c synchronous_commit=" + synchronousCommit);
    pool.setDataSource(source);
    pool.setMaximumPoolSize(4);
    pool.getConnection().close(); // starts the pool, and fails if the setting is invalid
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 1_000);
    server.setExecutor(threads);
    server.createContext("/orders", this::handle);
    server.start();
  }

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      Order order = JSON.readValue(exchange.getRequestBody(), Order.class);
      try {
        append(Event.RECEIVED, order);
        if (!place(order)) {
          exchange.sendResponseHeaders(409, -1);
          return;
        }
        append(Event.COMMITTED, order);
        append(Event.ACKNOWLEDGED, order);
        byte[] answer = JSON.writeValueAsBytes(order);
        exchange.getResponseHeaders().set("Content-Type", "application/json");
        exchange.sendResponseHeaders(201, answer.length);
        exchange.getResponseBody().write(answer);
      } catch (SQLException _) {
        exchange.sendResponseHeaders(503, -1);
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /** Returns false if the item is not in stock. */
  private boolean place(Order order) throws SQLException {
    try (Connection connection = pool.getConnection();
        PreparedStatement statement = connection.prepareStatement(PLACE_ORDER)) {
      statement.setInt(1, order.item());
      statement.setString(2, order.ref());
      return statement.executeUpdate() == 1;
    }
  }

  private void append(Event event, Order order)
      throws SQLException, IOException, InterruptedException {
    Entry entry;
    synchronized (log) {
      List<Entry> entries = log.computeIfAbsent(event, _ -> new ArrayList<>());
      entry = new Entry(event, entries.size() + 1, order.ref(), Instant.now());
      entries.add(entry);
    }
    fault.after(entry);
  }

  /** Returns the log's entries for an event. The log is in memory, and outlives the database. */
  List<Entry> log(Event event) {
    synchronized (log) {
      return List.copyOf(log.getOrDefault(event, List.of()));
    }
  }

  String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  @Override
  public void close() {
    server.stop(0);
    threads.shutdownNow();
    threads.close();
    pool.close();
  }
}
