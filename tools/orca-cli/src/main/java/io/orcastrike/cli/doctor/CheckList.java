package io.orcastrike.cli.doctor;

import com.sun.management.OperatingSystemMXBean;
import com.sun.management.UnixOperatingSystemMXBean;
import io.orcastrike.cli.doctor.FilePermissionChecks.PolicyCheck;
import io.orcastrike.cli.doctor.MachineChecks.JavaCheck;
import io.orcastrike.cli.doctor.MachineChecks.OpenFilesCheck;
import io.orcastrike.cli.doctor.MachineChecks.PortsCheck;
import io.orcastrike.cli.doctor.MachineChecks.ProcessorsCheck;
import io.orcastrike.cli.doctor.MachineChecks.TemporaryFolderCheck;
import io.orcastrike.core.internal.drone.CpuLimit;
import io.orcastrike.core.internal.plugin.Endpoint;
import io.orcastrike.redis.RedisAcl;
import io.orcastrike.redis.RedisAddress;
import io.orcastrike.spi.PluginSettings;
import io.orcastrike.spi.ResultSink;
import io.orcastrike.spi.Transport;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Collects the checks to run.
 *
 * <p>Used by one thread at a time.
 */
public final class CheckList {
  private static final Duration TIMEOUT = Duration.ofSeconds(15);

  private final List<Check> all = new ArrayList<>();

  /** Adds checks of this machine and its JVM. */
  public CheckList machine() {
    Runtime runtime = Runtime.getRuntime();
    long memory = 0;
    long files = -1;
    if (ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean system) {
      memory = system.getTotalMemorySize();
      files =
          system instanceof UnixOperatingSystemMXBean unix ? unix.getMaxFileDescriptorCount() : -1;
    }
    all.add(new JavaCheck(Runtime.version().feature(), Runtime.version().toString()));
    all.add(new ProcessorsCheck(runtime.availableProcessors(), CpuLimit.read()));
    all.add(new MachineChecks(runtime.maxMemory(), memory));
    all.add(new OpenFilesCheck(files));
    all.add(new PortsCheck(line("/proc/sys/net/ipv4/ip_local_port_range")));
    all.add(new TemporaryFolderCheck(Path.of(System.getProperty("java.io.tmpdir", "/tmp"))));
    return this;
  }

  private static Optional<String> line(String file) {
    try {
      return Files.readAllLines(Path.of(file)).stream().findFirst();
    } catch (IOException e) {
      return Optional.empty(); // not Linux
    }
  }

  /** Adds a swarm's Redis. */
  public CheckList redis(RedisAddress address, RedisAcl.Role role, String namespace) {
    all.add(new TimeLimitedCheck("redis", TIMEOUT, new RedisChecks(address, role, namespace)));
    return this;
  }

  /** Adds a swarm's server of any other kind. */
  public CheckList transport(Endpoint<Transport> endpoint, PluginSettings settings) {
    all.add(new TimeLimitedCheck("transport", TIMEOUT, new TransportCheck(endpoint, settings)));
    return this;
  }

  /** Adds a file or folder from which a drone may run tests. */
  public CheckList allowed(Path path) {
    all.add(new PolicyCheck(path));
    return this;
  }

  /** Adds a repository that tests come from. */
  public CheckList repository(String id, URI url) {
    all.add(new TimeLimitedCheck("repository " + id, TIMEOUT, new RepositoryCheck(id, url)));
    return this;
  }

  /**
   * Adds a key.
   *
   * @param secret whether it is a private key
   */
  public CheckList key(Path file, boolean secret) {
    all.add(new FilePermissionChecks(file, secret));
    return this;
  }

  /** Adds a sink, which is closed after its check. */
  public CheckList sink(String address, ResultSink sink) {
    all.add(new TimeLimitedCheck("sink", TIMEOUT, new SinkCheck(address, sink)));
    return this;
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
