package io.orcastrike.probes;

import io.orcastrike.api.Cost;
import io.orcastrike.api.Experimental;
import io.orcastrike.probes.internal.jfr.JmxTarget;
import io.orcastrike.probes.internal.jfr.JvmWatch;
import io.orcastrike.probes.internal.replica.Instances;
import io.orcastrike.probes.internal.replica.Replicas;
import io.orcastrike.spi.Probe;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Watches a JVM of version 17 or newer over JMX. Thread dumps show where its requests wait and run,
 * and Flight Recorder its garbage collections and its use of the processors. It also measures the
 * {@linkplain Cost bytes and processor time} of an iteration, unless the target is this JVM.
 * Nothing is installed in the target.
 *
 * <p>An address is one JVM. With the prefix {@code dns+}, as in {@code dns+shop-pods:9010}, each IP
 * address of the host is watched as a replica, up to 16 in a run. The prefix {@code one+} says that
 * all addresses lead to one JVM. Without a prefix, the costs of a host with several IPv4 or several
 * IPv6 addresses are unknown.
 *
 * <p>If the JVM behind a URL or a JMX port restarts, the probe connects to the new process. Costs
 * are then unknown, unless that was during the warm-up. A process id cannot be followed.
 *
 * <p>Of the target's answers, it deserializes only the JDK's classes that JMX needs. That filter
 * applies to the probe's connections alone.
 *
 * <p>If the leader dies, the recording in the target stops within two minutes.
 *
 * <p>Immutable.
 */
@Experimental
public final class JvmProbe implements Probe {
  private final JmxTarget target;
  private final boolean samples;
  private final List<String> packages;

  private JvmProbe(JmxTarget target, boolean samples, List<String> packages) {
    this.target = target;
    this.samples = samples;
    this.packages = packages;
  }

  /**
   * Returns a probe for a JVM, without connecting to it yet.
   *
   * @param target the URL of its service on this machine, as in {@code http://localhost:8080} or
   *     {@code grpc://localhost:9090}, which stands for the process that listens on that port; the
   *     id of a process; or its JMX port, as in {@code shop:9010} or {@code [::1]:9010}. A process
   *     must be of the same user, and may be this process. A JMX port may be forwarded under any
   *     host and number
   * @throws IllegalArgumentException if it is none of these
   */
  public static JvmProbe of(String target) {
    return new JvmProbe(JmxTarget.parse(target), true, List.of());
  }

  /**
   * Returns a probe for a process of the same user on this machine, which may be this process.
   *
   * @throws IllegalArgumentException if the id is not positive
   */
  public static JvmProbe of(long pid) {
    return of(Long.toString(pid));
  }

  /**
   * Returns a copy that logs in to the JMX port. The user needs {@code readwrite} access. A URL or
   * a process id needs no login, and ignores it.
   */
  public JvmProbe credentials(String user, String password) {
    return new JvmProbe(target.withLogin(user, password), samples, packages);
  }

  /**
   * Returns a copy that logs in as the command line does, if {@code ORCA_JVM_USER} and {@code
   * ORCA_JVM_PASSWORD} are set. With {@code _FILE} appended, a variable names a file that holds the
   * value.
   *
   * @param number of this JVM among several, from 1; if there are variables with the number, such
   *     as {@code ORCA_JVM_2_USER}, only those are used
   * @throws IllegalArgumentException if only one of the two is set, or a file cannot be read
   */
  public JvmProbe credentials(Map<String, String> environment, int number) {
    return new CredentialVariables(environment, "ORCA_JVM_", number)
        .login((user, password) -> credentials(user, password))
        .orElse(this);
  }

  /**
   * Returns a copy that sends and reads nothing, credentials included, unless the JMX connection
   * uses TLS. Only the lookup of that connection in the RMI registry may be in plain text. The
   * certificate must be in the JVM's trust store.
   *
   * @throws IllegalArgumentException if the target is a URL or a process id, whose local agent has
   *     no TLS
   */
  public JvmProbe requireTls() {
    return new JvmProbe(target.withTls(), samples, packages);
  }

  /**
   * Returns a copy for which only these packages and their subpackages are the application's own
   * code. By default, that is everything but the JDK and well-known libraries.
   *
   * @param names such as {@code com.acme}
   * @throws IllegalArgumentException if one is not the name of a package
   */
  public JvmProbe packages(String... names) {
    for (String name : names) {
      if (!name.matches("[\\p{L}\\d_]+(\\.[\\p{L}\\d_]+)*")) {
        throw new IllegalArgumentException(
            "package must be a name such as com.acme, was \"%s\"".formatted(name));
      }
    }
    return new JvmProbe(target, samples, List.of(names));
  }

  /**
   * Returns a copy that takes no thread dumps, and so gives no profile. By default, dumps pause the
   * target for about 0.5% of the time, or 2% on a busy machine.
   */
  public JvmProbe withoutSampling() {
    return new JvmProbe(target, false, packages);
  }

  @Override
  public String name() {
    return target.name();
  }

  @Override
  public List<String> secrets() {
    return target.secrets();
  }

  @Override
  public AutoCloseable start(Recorder recorder) throws IOException, InterruptedException {
    Instances.Watcher byName = () -> JvmWatch.start(target, samples, packages, recorder);
    Replicas.Watcher byAddress =
        (replica, own) -> JvmWatch.start(target.at(replica), samples, packages, own);
    Optional<String> host = target.host();
    return host.isPresent()
        ? target.instances().watch(host.get(), recorder, byName, byAddress)
        : byName.start();
  }
}
