package io.orcastrike.cli.doctor;

import io.orcastrike.cli.doctor.FilePermissionChecks.PolicyCheck;
import io.orcastrike.core.internal.plugin.Endpoint;
import io.orcastrike.redis.RedisAcl;
import io.orcastrike.redis.RedisAddress;
import io.orcastrike.spi.PluginSettings;
import io.orcastrike.spi.ResultSink;
import io.orcastrike.spi.Transport;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Collects the checks to run, starting with those of this machine.
 *
 * <p>Used by one thread at a time.
 */
public final class CheckList {
  private static final Duration TIMEOUT = Duration.ofSeconds(15);

  private final List<Check> all = new ArrayList<>(List.of(new MachineChecks()));

  /** Adds a swarm's Redis. */
  public void redis(RedisAddress address, RedisAcl.Role role, String namespace) {
    all.add(new TimeLimitedCheck("redis", TIMEOUT, new RedisChecks(address, role, namespace)));
  }

  /** Adds a swarm's server of any other kind. */
  public void transport(Endpoint<Transport> endpoint, PluginSettings settings) {
    all.add(new TimeLimitedCheck("transport", TIMEOUT, new TransportCheck(endpoint, settings)));
  }

  /** Adds a file or folder from which a drone may run tests. */
  public void allowed(Path path) {
    all.add(new PolicyCheck(path));
  }

  /** Adds a repository that tests come from. */
  public void repository(String id, URI url) {
    all.add(new TimeLimitedCheck("repository " + id, TIMEOUT, new RepositoryCheck(id, url)));
  }

  /**
   * Adds a key.
   *
   * @param secret whether it is a private key
   */
  public void key(Path file, boolean secret) {
    all.add(new FilePermissionChecks(file, secret));
  }

  /** Adds a sink, which is closed after its check. */
  public void sink(String address, ResultSink sink) {
    all.add(new TimeLimitedCheck("sink", TIMEOUT, new SinkCheck(address, sink)));
  }

  /** Runs all checks in order. */
  public List<CheckOutcome> run() throws InterruptedException {
    List<CheckOutcome> found = new ArrayList<>();
    for (Check check : all) {
      found.addAll(check.run());
    }
    return found;
  }
}
