package io.orcastrike.samples.leaks;

import static java.util.Objects.requireNonNull;

import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.cache.Cache;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.http.ResponseEntity;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Keeps private notes. It has four versions of the page that lists them, of which three leak. */
@SpringBootApplication
@RestController
public class Notes {
  /** Stands in for a login. */
  private static final String ACCOUNT = "X-Account";

  private static final ThreadLocal<String> CALLER = new ThreadLocal<>();

  private final JdbcTemplate database;
  private final Cache cache = new ConcurrentMapCache("pages");
  private final AtomicLong leaks = new AtomicLong();
  private volatile String caller = "";

  private record Page(String owner, List<String> notes) {}

  Notes(JdbcTemplate database) {
    this.database = database;
    database.execute("create table note (owner varchar(30), text varchar(30))");
  }

  /** Starts the application. */
  public static void main(String[] arguments) {
    SpringApplication.run(Notes.class, arguments);
  }

  @PostMapping("/*/notes")
  void add(@RequestHeader(ACCOUNT) String account, @RequestParam("text") String text) {
    database.update("insert into note values (?, ?)", account, text);
  }

  /** Keeps the caller in a field, although all requests share this controller. */
  @GetMapping("/field/notes")
  ResponseEntity<List<String>> field(@RequestHeader(ACCOUNT) String account)
      throws InterruptedException {
    caller = account;
    Thread.sleep(10); // stands in for a call to another service
    return send(account, load(caller));
  }

  /** Never clears the caller, although Tomcat reuses its threads. */
  @GetMapping("/thread-local/notes")
  ResponseEntity<List<String>> threadLocal(@RequestHeader(ACCOUNT) String account) {
    if (CALLER.get() == null) {
      CALLER.set(account);
    }
    return send(account, load(requireNonNull(CALLER.get())));
  }

  /** Caches the page under a key that lacks the account. */
  @GetMapping("/cache/notes")
  ResponseEntity<List<String>> cached(@RequestHeader(ACCOUNT) String account) {
    return send(account, requireNonNull(cache.get("notes", () -> load(account))));
  }

  @GetMapping("/mended/notes")
  ResponseEntity<List<String>> mended(@RequestHeader(ACCOUNT) String account) {
    return send(account, load(account));
  }

  /** Returns how many pages went to the wrong account, by the application's own count. */
  @GetMapping("/leaks")
  long leaks() {
    return leaks.get();
  }

  private Page load(String owner) {
    return new Page(
        owner,
        database.query(
            "select distinct text from note where owner = ?", (row, _) -> row.getString(1), owner));
  }

  private ResponseEntity<List<String>> send(String account, Page page) {
    if (!page.owner().equals(account)) {
      leaks.incrementAndGet();
    }
    return ResponseEntity.ok().header("X-Owner", page.owner()).body(page.notes());
  }
}
