package io.orcastrike.samples.diagnosis;

import com.zaxxer.hikari.HikariDataSource;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Base64;
import java.util.Locale;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * Sells tickets. Every sale uses the database, a cache, the processor, a payment service and a
 * lock, so each {@link Fault} slows down the same request.
 */
@SpringBootApplication
@RestController
public class BoxOffice {
  private static final int ROUNDS = 100;

  private final HikariDataSource pool;
  private final JdbcClient database;
  private final Payments payments;
  private final SeatMaps seatMaps = new SeatMaps();
  private final AuditLog audit = new AuditLog();
  private volatile Fault fault = Fault.NONE;
  private volatile int rounds = ROUNDS;

  record Ticket(int id, int price, int seat, String code) {}

  BoxOffice(HikariDataSource pool, JdbcClient database, Payments payments) {
    this.pool = pool;
    this.database = database;
    this.payments = payments;
  }

  /** Starts the application. */
  public static void main(String[] arguments) {
    SpringApplication.run(BoxOffice.class, arguments);
  }

  @PostMapping("/tickets/{id}")
  Ticket sell(@PathVariable("id") int id) throws GeneralSecurityException, InterruptedException {
    int price =
        database
            .sql("select price, delay(100) from ticket where id = ?")
            .param(id)
            .query((row, number) -> row.getInt("price"))
            .single();
    Ticket ticket = new Ticket(id, price, seatMaps.findSeat(id), code(id));
    payments.charge(price);
    audit.append(ticket.toString(), fault == Fault.LOCK);
    return ticket;
  }

  private String code(int id) throws GeneralSecurityException {
    var key = new PBEKeySpec(("ticket " + id).toCharArray(), new byte[16], rounds, 128);
    var hash = SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256").generateSecret(key);
    return Base64.getEncoder().encodeToString(hash.getEncoded());
  }

  @PutMapping("/fault/{name}")
  void switchTo(@PathVariable("name") String name) throws GeneralSecurityException {
    Fault next = Fault.valueOf(name.toUpperCase(Locale.ROOT));
    fault = next;
    int connections = next == Fault.POOL ? 2 : 20;
    pool.setMaximumPoolSize(connections);
    pool.setMinimumIdle(connections);
    pool.getHikariPoolMXBean().softEvictConnections();
    payments.answerAfter(Duration.ofMillis(next == Fault.DOWNSTREAM ? 1000 : 2));
    seatMaps.clear();
    rounds = ROUNDS;
    if (next == Fault.HEAP) {
      seatMaps.fillHeap();
    } else if (next == Fault.CPU) {
      raiseRounds();
    }
  }

  /** Leaves any machine, fast or slow, with about 15 codes a second. */
  private void raiseRounds() throws GeneralSecurityException {
    rounds = 10_000;
    long nanos = Long.MAX_VALUE;
    for (int id = 0; id < 10; id++) {
      long start = System.nanoTime();
      code(id);
      nanos = Math.min(nanos, System.nanoTime() - start);
    }
    rounds = (int) (10_000 * 1e9 / nanos * Runtime.getRuntime().availableProcessors() / 15);
  }
}
