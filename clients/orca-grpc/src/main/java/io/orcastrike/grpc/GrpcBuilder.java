package io.orcastrike.grpc;

import io.grpc.ChannelCredentials;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.Metadata;
import io.grpc.TlsChannelCredentials;
import io.orcastrike.api.DroneContext;
import io.orcastrike.api.Experimental;
import io.orcastrike.api.Secret;
import io.orcastrike.api.Target;
import io.orcastrike.api.client.ClientContext;
import io.orcastrike.api.client.JoinGuard;
import io.orcastrike.api.internal.Addresses;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Configures a {@link GrpcClient}.
 *
 * <p>Used by one thread.
 */
@Experimental
public final class GrpcBuilder {
  private static final int MAX_CHANNELS = 1_000;

  private final Target target;
  private ChannelCredentials credentials = TlsChannelCredentials.create();
  private Consumer<ManagedChannelBuilder<?>> customizer = _ -> {};
  private Metadata headers = new Metadata();
  private Duration deadline = Duration.ofSeconds(30);
  private ReadAhead.Limit buffer = new ReadAhead.Limit(1_000, 1 << 20);
  private boolean traced;

  /** The number of shared channels; 0 for one per user. */
  private int channels = 1;

  GrpcBuilder(String target) {
    String address = target.replaceFirst("^dns:(///)?(?!\\d+$)", "");
    if (!address.matches("[^/@]+:\\d+")) {
      throw new IllegalArgumentException(
          "gRPC target must be host:port or dns:///host:port, was \"%s\""
              .formatted(Addresses.rejected(target)));
    }
    this.target = Target.of(address);
    if (address.contains("_")) {
      throw new IllegalArgumentException(
          "grpc-java rejects the underscore in the host name "
              + this.target.host()
              + "; use the IP address or another name, such as a network alias in Docker Compose");
    }
  }

  /** Connects without TLS. By default the client uses TLS and trusts what the JVM trusts. */
  public GrpcBuilder plaintext() {
    return credentials(InsecureChannelCredentials.create());
  }

  /** Sets how to connect, such as {@link TlsChannelCredentials} with a CA or client certificate. */
  public GrpcBuilder credentials(ChannelCredentials value) {
    credentials = value;
    return this;
  }

  /**
   * Sets how many channels the users of a drone share; 1 by default. Calls use them in turn. Each
   * has its own connection, and they are spread over the addresses of the host.
   *
   * @throws IllegalArgumentException unless the count is 1 to 1,000
   */
  public GrpcBuilder channels(int count) {
    if (count < 1 || count > MAX_CHANNELS) {
      throw new IllegalArgumentException("channels must be 1 to 1,000, was " + count);
    }
    channels = count;
    return this;
  }

  /** Gives each user a channel of its own. In the open model, each arrival is a new user. */
  public GrpcBuilder channelPerUser() {
    channels = 0;
    return this;
  }

  /**
   * Sets the deadline of calls and whole streams whose stub has none; 30 s by default. On a {@link
   * GrpcStream}, it limits only opening, each send, and the wait for the status after {@link
   * GrpcStream#halfClose}.
   *
   * @throws IllegalArgumentException if it is not positive
   */
  public GrpcBuilder deadline(Duration value) {
    if (!value.isPositive()) {
      throw new IllegalArgumentException("deadline must be positive, was " + value);
    }
    deadline = value;
    return this;
  }

  /**
   * Limits the unread messages that each stream keeps; 1,000 messages and 1 MiB by default. Beyond
   * that, a {@link GrpcStream} drops the oldest, and a stub's stream makes the server wait.
   *
   * @throws IllegalArgumentException unless both are positive
   */
  public GrpcBuilder buffer(int messages, long bytes) {
    if (messages < 1 || bytes < 1) {
      throw new IllegalArgumentException(
          "buffered messages and bytes must be >= 1, was %s and %s".formatted(messages, bytes));
    }
    buffer = new ReadAhead.Limit(messages, bytes);
    return this;
  }

  /**
   * Sends a metadata entry with every call, replacing an earlier one of that name.
   *
   * @throws IllegalArgumentException if the name is invalid or the value is not printable ASCII
   */
  public GrpcBuilder header(String name, String value) {
    headers = CallSettings.with(headers, name, value);
    return this;
  }

  /** Like {@link #header(String, String)}, with a secret value. */
  public GrpcBuilder header(String name, Secret value) {
    return header(name, value.reveal());
  }

  /**
   * Asks the target to trace a few iterations, whose trace ids the report then lists. A drone
   * chooses about two iterations of each scenario a second, at random moments, when they make their
   * first call with a traced client. All such calls of that iteration send a W3C {@code
   * traceparent} header with the same trace id, and other iterations send none. If you set that
   * header yourself, it is sent unchanged.
   */
  public GrpcBuilder traced() {
    traced = true;
    return this;
  }

  /** Adjusts each channel before it is built, for example its message size limit or keep-alive. */
  public GrpcBuilder configure(Consumer<ManagedChannelBuilder<?>> more) {
    customizer = customizer.andThen(more);
    return this;
  }

  /**
   * Creates the client, and waits up to 5 s for its shared channels to connect. If they cannot, the
   * calls fail. The drone closes the client at the end of the run.
   *
   * @throws io.orcastrike.api.NotPermittedException if the drone may not send load to the target
   */
  public GrpcClient open(DroneContext drone) {
    drone.requirePermitted(target);
    ClientContext.of(drone).reportTarget("grpc://" + target);
    ClientContext.of(drone)
        .reportSetup("gRPC channels", channels == 0 ? "one per user" : Integer.toString(channels));
    CallSettings settings =
        new CallSettings(
            target,
            deadline,
            buffer,
            new JoinGuard(drone.parameters()),
            traced,
            headers,
            null,
            Set.of());
    SilentFeeds feeds = new SilentFeeds(ClientContext.of(drone)::warn);
    GrpcClient client =
        drone.closeAtEnd(
            new GrpcClient(factory(target, credentials, customizer), channels, settings, feeds));
    client.connect();
    return client;
  }

  @SuppressWarnings("deprecation") // the alternative is a resolver for the whole JVM
  private static Supplier<ManagedChannel> factory(
      Target target, ChannelCredentials credentials, Consumer<ManagedChannelBuilder<?>> more) {
    // A random start, or drones with one channel each would all reach the same server.
    AtomicInteger number = new AtomicInteger(ThreadLocalRandom.current().nextInt(MAX_CHANNELS));
    return () -> {
      ManagedChannelBuilder<?> builder =
          Grpc.newChannelBuilderForAddress(target.host(), target.port(), credentials)
              .nameResolverFactory(new AddressOrder(number.getAndIncrement()));
      more.accept(builder);
      return Reconnector.build(builder, System::nanoTime);
    };
  }
}
