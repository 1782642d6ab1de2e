package io.orcastrike.benchmarks.diagnosis.faults;

import com.zaxxer.hikari.HikariDataSource;
import java.math.BigInteger;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/**
 * Runs the planted fault, called from its business method.
 *
 * <p>Faults are sized by time and by the rate of requests, so that they are slow on any machine.
 */
@RestController
public final class Faults {
  /** The requests per second that the faults are sized for. */
  public static final int RATE = 20;

  /** The size of the pool that mails tickets. */
  public static final int MAIL_THREADS = 3;

  private static final Logger LOG = LoggerFactory.getLogger("payloads");
  private static final int LOGGED_BYTES = 64_000;
  private static final long HEADROOM = 12 << 20;

  private final HikariDataSource pool;
  private final JdbcClient database;
  private final TransactionTemplate transaction;
  private final TransactionTemplate newTransaction;
  private final Partner partner;
  private final Fault fault;
  private final Site site;
  private final double share;

  private final AtomicLong passes = new AtomicLong();
  private final AtomicLong strikes = new AtomicLong();
  private final List<Object> accounts = List.of(new Object(), new Object());
  private final Lock lock = new ReentrantLock();
  private final Queue<long[][]> cache = new ConcurrentLinkedQueue<>();
  private final CompletableFuture<Boolean> onset = new CompletableFuture<>();
  private volatile long powers;

  @SuppressWarnings("unused") // keeps the compiler from removing work
  private volatile Object result = "";

  Faults(
      HikariDataSource pool,
      PlatformTransactionManager transactions,
      Partner partner,
      @Value("${fault.kind}") String kind,
      @Value("${fault.method}") String method,
      @Value("${fault.share}") double share) {
    this.pool = pool;
    this.database = JdbcClient.create(pool);
    this.transaction = new TransactionTemplate(transactions);
    this.newTransaction = new TransactionTemplate(transactions);
    newTransaction.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
    this.partner = partner;
    this.fault = named(kind, Fault.values());
    this.site = fault.site(named(method, Site.ofRequests()));
    this.share = Math.min(share, site.traffic());
    switch (fault) {
      case LOCKED_TABLE -> atOnset(this::importRates);
      case IDLE_TRANSACTION -> atOnset(this::correctSales);
      case BUSY_MACHINE -> atOnset(Machine::crowd);
      case SLOW_LOGGING ->
          Machine.collectSlowly(LOG.getName(), LOGGED_BYTES * RATE * this.share / 1.5);
      default -> {}
    }
  }

  /** Returns the fault or site with the given name. */
  public static <T> T named(String name, T[] all) {
    return Arrays.stream(all)
        .filter(each -> name.equals(String.valueOf(each)))
        .findFirst()
        .orElseThrow(
            () -> new IllegalArgumentException(name + " is not one of " + Arrays.toString(all)));
  }

  @PutMapping("/fault")
  void arm(@RequestParam("afterMillis") long afterMillis) {
    if (fault == Fault.MISSING_INDEX) {
      addCustomers();
    } else if (fault == Fault.BUSY_MACHINE) {
      powers = occupying(0.3).multipliedBy(100).dividedBy(fastest(() -> compute(100)));
    }
    onset.completeOnTimeout(true, afterMillis, TimeUnit.MILLISECONDS);
  }

  /** Starts a thread for the task when the fault begins. */
  public void atOnset(Runnable task) {
    result = onset.thenRun(() -> Thread.ofPlatform().daemon().start(task));
  }

  /** Runs the fault if it is planted here and has begun, for its share of the requests. */
  public void pass(Site here) {
    // On a busy machine, requests do the same work before the onset as after it.
    if (here != site || !(onset.isDone() || fault == Fault.BUSY_MACHINE)) {
      return;
    }
    long pass = passes.incrementAndGet();
    double chance = share / site.traffic();
    if ((long) (pass * chance) > (long) ((pass - 1) * chance)) {
      try {
        strike(strikes.incrementAndGet());
      } catch (SQLException e) {
        throw new IllegalStateException(e);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new IllegalStateException(e);
      }
    }
  }

  private void strike(long number) throws SQLException, InterruptedException {
    switch (fault) {
      case NONE, BACKGROUND_JOB -> {}
      case N_PLUS_ONE -> repeat(slow(), this::loadEvent);
      case SLOW_QUERY -> query(slow());
      case LOCKED_TABLE ->
          result = database.sql("select * from exchange_rate").query().listOfRows();
      case ROW_LOCK -> countSale();
      case SMALL_POOL -> query(occupying(1.3 * pool.getMaximumPoolSize()));
      case CONNECTION_LEAK -> pool.getConnection().createStatement().execute("select 1");
      case MONITOR -> audit();
      case REENTRANT_LOCK -> refresh();
      case DEADLOCK -> transfer((int) (number % 2));
      case FULL_HEAP -> render();
      case FULL_THREAD_POOL -> partner.call("quote", occupying(5.2));
      case EXCEPTIONS -> repeat(slow(), this::validate);
      case COMPUTATION -> repeat(slow(), () -> compute(1));
      case DOWNSTREAM -> partner.call("quote", slow());
      case BACKOFF -> retry();
      case SECOND_CONNECTION -> transaction.executeWithoutResult(_ -> approveAndRecord());
      case FUTURE -> repeat(occupying(1.3), () -> compute(1));
      case ASYNC -> partner.call("mail", occupying(1.3 * MAIL_THREADS));
      case BUSY_MACHINE -> compute(powers);
      case SLOW_LOGGING -> logPayload();
      case MISSING_INDEX -> findCustomer();
      case IDLE_TRANSACTION -> database.sql("update sales set total = total + 1").update();
    }
  }

  /** Returns how long each faulty request must take to keep so many threads busy on average. */
  private Duration occupying(double threads) {
    return Duration.ofMillis(Math.round(1000 * threads / (RATE * share)));
  }

  /** Returns a time well over the load test's threshold that keeps at least 1.8 threads busy. */
  private Duration slow() {
    return Duration.ofMillis(Math.max(450, occupying(1.8).toMillis()));
  }

  private void repeat(Duration time, Runnable work) {
    long end = System.nanoTime() + time.toNanos();
    while (System.nanoTime() - end < 0) {
      work.run();
    }
  }

  /** Returns the least time of five runs, to size work that must be a fixed amount. */
  private static Duration fastest(Runnable work) {
    long least = Long.MAX_VALUE;
    for (int run = 0; run < 5; run++) {
      long start = System.nanoTime();
      work.run();
      least = Math.min(least, System.nanoTime() - start);
    }
    return Duration.ofNanos(least);
  }

  private void compute(long times) {
    for (long i = 0; i < times; i++) {
      result = BigInteger.valueOf(101).pow(5000);
    }
  }

  private void loadEvent() {
    result = database.sql("select * from event where id = ?").param(7).query().singleRow();
  }

  private void query(Duration time) {
    result = database.sql("select pg_sleep(?)").param(time.toMillis() / 1e3).query().listOfRows();
  }

  /** Stands for a batch job of another application, so it has a connection of its own. */
  private void importRates() {
    try (var connection = DriverManager.getConnection(pool.getJdbcUrl());
        var statement = connection.createStatement()) {
      while (true) {
        statement.execute("begin; lock table exchange_rate; select pg_sleep(1.6); commit");
      }
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Stands for another application, which does something else before it commits. */
  private void correctSales() {
    try (var connection = DriverManager.getConnection(pool.getJdbcUrl());
        var statement = connection.createStatement()) {
      connection.setAutoCommit(false);
      while (true) {
        statement.execute("update sales set total = greatest(total, 0)");
        Thread.sleep(1500);
        connection.commit();
        Thread.sleep(100);
      }
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /** Adds so many customers that reading them all takes about 350 ms. */
  private void addCustomers() {
    String add =
        "insert into customer select 'Customer' || n || '@example.com' from generate_series(1, ?)"
            + " n";
    database.sql("truncate customer").update();
    database.sql(add).param(100_000).update();
    long batches = Duration.ofMillis(350).dividedBy(fastest(this::findCustomer));
    database.sql(add).param(100_000 * Math.min(batches, 100)).update();
    database.sql("vacuum analyze customer").update();
  }

  private void findCustomer() {
    String find = "select * from customer where lower(email) = ?";
    result = database.sql(find).param("customer7@example.com").query().listOfRows();
  }

  /** Quick, until as many requests are here at once as the pool has connections. */
  private void approveAndRecord() {
    partner.call("approval", occupying(2));
    newTransaction.executeWithoutResult(
        _ -> database.sql("insert into audit default values").update());
  }

  private void logPayload() {
    String line = "x".repeat(999);
    for (int bytes = 0; bytes < LOGGED_BYTES; bytes += line.length() + 1) {
      LOG.info(line);
    }
  }

  private void countSale() {
    transaction.executeWithoutResult(
        _ -> {
          database.sql("update sales set total = total + 1").update();
          query(occupying(2));
        });
  }

  private synchronized void audit() throws InterruptedException {
    Thread.sleep(occupying(1.5)); // stands for a slow disk
  }

  private void refresh() {
    lock.lock();
    try {
      partner.call("rates", occupying(1.5));
    } finally {
      lock.unlock();
    }
  }

  private void transfer(int from) {
    synchronized (accounts.get(from)) {
      partner.call("approval", slow());
      synchronized (accounts.get(1 - from)) {
        result = from;
      }
    }
  }

  /** Grows a cache by 80 MB a second until the heap is full, and makes 240 MB of garbage. */
  private void render() {
    Runtime jvm = Runtime.getRuntime();
    for (int page = 0; page < 1100 / (RATE * share); page++) {
      if (jvm.maxMemory() - jvm.totalMemory() + jvm.freeMemory() > HEADROOM) {
        cache.add(new long[2000][2]);
      }
      result = new byte[220_000];
    }
  }

  private void validate() {
    try {
      result = Integer.parseInt("n/a");
    } catch (NumberFormatException e) {
      result = e;
    }
  }

  private void retry() throws InterruptedException {
    for (int attempt = 0; attempt < 3; attempt++) {
      partner.call("status", Duration.ZERO);
      Thread.sleep(slow().multipliedBy(1L << attempt).dividedBy(7));
    }
  }
}
