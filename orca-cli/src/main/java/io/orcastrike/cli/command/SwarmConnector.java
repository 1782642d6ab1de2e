package io.orcastrike.cli.command;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.cli.option.SwarmOptions;
import io.orcastrike.cli.process.CliException;
import io.orcastrike.cli.terminal.Console;
import io.orcastrike.core.TestEnvironment;
import io.orcastrike.core.config.Swarm;
import io.orcastrike.core.transport.SigningKeys;
import io.orcastrike.core.transport.SigningTransport;
import io.orcastrike.core.transport.VerifyingTransport;
import io.orcastrike.redis.RedisAddress;
import io.orcastrike.redis.RedisTransport;
import io.orcastrike.redis.RefusedException;
import io.orcastrike.result.Verdict;
import io.orcastrike.spi.ErrorMessage;
import io.orcastrike.spi.Transport;
import java.io.IOException;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Connects to the swarm that the options name. */
final class SwarmConnector {
  private static final Pattern LOOPBACK =
      Pattern.compile("://(localhost|127(\\.\\d+){3}|\\[::1])([:/]|$)");
  private static final String PASSWORD = "ORCA_REDIS_PASSWORD";
  private static final Duration BETWEEN_TRIES = Duration.ofSeconds(1);

  private final Console console;
  private final SwarmOptions options;

  SwarmConnector(Console console, SwarmOptions options) {
    this.console = console;
    this.options = options;
  }

  /**
   * Connects as a leader, which signs its messages if it has a key. The caller closes the
   * transport.
   */
  Transport connectToLead(@Nullable Path key) throws CliException {
    if (key == null) {
      warnUnsigned("--sign-with");
      return connect();
    }
    try {
      PrivateKey read = SigningKeys.readPrivate(console.directory().resolve(key));
      return new SigningTransport(connect(), read);
    } catch (IOException e) {
      throw usageError("--sign-with: " + e.getMessage(), "orca keys leader");
    }
  }

  /**
   * Connects as a drone that trusts the given keys, or anyone if there are none. The caller closes
   * the transport.
   *
   * @param watched wraps the Redis transport
   * @param max how long to wait for the Redis; null: for ever
   */
  Transport connectToServe(
      List<Path> trusted, Function<RedisTransport, Transport> watched, @Nullable Duration max)
      throws CliException, InterruptedException {
    if (trusted.isEmpty()) {
      warnUnsigned("--trust");
      return watched.apply(connectWithRetry(max));
    }
    List<PublicKey> keys = new ArrayList<>();
    try {
      for (Path file : trusted) {
        keys.add(SigningKeys.readPublic(console.directory().resolve(file)));
      }
    } catch (IOException e) {
      throw usageError("--trust: " + e.getMessage(), "orca keys leader");
    }
    return new VerifyingTransport(watched.apply(connectWithRetry(max)), keys);
  }

  /** Warns about unsigned messages, unless Redis is local: a local attacker can do worse. */
  private void warnUnsigned(String option) {
    if (options.on != null && !LOOPBACK.matcher(options.on.toString()).find()) {
      console
          .screen()
          .line(
              "WARNING: without %s, anyone with write access to this Redis can run any test that the drones"
                      .formatted(option)
                  + " allow; see docs/security.md");
    }
  }

  /** Retries until Redis is up, since it may start together with the drone. */
  private RedisTransport connectWithRetry(@Nullable Duration max)
      throws CliException, InterruptedException {
    RedisAddress address = address();
    long begin = System.nanoTime();
    for (String lastPrinted = ""; ; Thread.sleep(BETWEEN_TRIES)) {
      try {
        return RedisTransport.connect(address);
      } catch (RefusedException e) {
        throw unreachable(address, e);
      } catch (IOException e) {
        String reason = String.valueOf(e.getMessage());
        if (!reason.equals(lastPrinted)) {
          console.screen().line("waiting for Redis: " + reason);
          lastPrinted = reason;
        }
        if (max != null && System.nanoTime() - begin >= max.toNanos()) {
          String text = "cannot connect to Redis within " + Formats.argument(max);
          throw new CliException(Verdict.PASSED, text, e);
        }
      }
    }
  }

  private RedisTransport connect() throws CliException {
    RedisAddress address = address();
    try {
      return RedisTransport.connect(address);
    } catch (IOException e) {
      throw unreachable(address, e);
    }
  }

  private static CliException unreachable(RedisAddress address, IOException thrown) {
    return new CliException(
        Verdict.NO_QUORUM,
        ErrorMessage.of(
            String.valueOf(thrown.getMessage()),
            "--on " + address,
            "the server is not running, or its address or the credentials are wrong",
            address.diagnosticCommand() + "; orca run TEST needs no server"),
        thrown);
  }

  /** Returns the swarm on a transport. */
  Swarm swarm(Transport transport) throws CliException {
    try {
      return new Swarm(transport, options.namespace, options.timing());
    } catch (IllegalArgumentException e) {
      throw usageError(String.valueOf(e.getMessage()), "--namespace shop");
    }
  }

  /** Returns the Redis address, with credentials from the environment. */
  RedisAddress address() throws CliException {
    if (options.on == null) {
      throw usageError("missing required option --on", "--on redis://localhost");
    }
    RedisAddress address = options.on;
    Map<String, String> environment = console.environment();
    String user = environment.getOrDefault("ORCA_REDIS_USER", "");
    if (environment.containsKey(PASSWORD + "_FILE")) {
      Path file = console.directory().resolve(environment.get(PASSWORD + "_FILE"));
      passwordOf(file);
      address = address.as(user, () -> readAgain(file));
    } else if (environment.containsKey(PASSWORD)) {
      address = address.as(user, () -> environment.getOrDefault(PASSWORD, ""));
    }
    return options.certificates == null
        ? address
        : address.trusting(console.directory().resolve(options.certificates));
  }

  private static String passwordOf(Path file) throws CliException {
    try {
      return TestEnvironment.content(file);
    } catch (IOException e) {
      throw usageError("cannot read the file in $%s_FILE".formatted(PASSWORD), "ls -l " + file);
    }
  }

  /** Rereads the password, which may change. */
  private static String readAgain(Path file) {
    try {
      return passwordOf(file);
    } catch (CliException e) {
      throw new IllegalStateException(e.getMessage(), e);
    }
  }

  private static CliException usageError(String rule, String remedy) {
    return CliException.of(rule, "the options", "a typo on the command line", remedy);
  }
}
