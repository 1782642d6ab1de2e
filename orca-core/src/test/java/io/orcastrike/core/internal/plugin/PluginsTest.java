package io.orcastrike.core.internal.plugin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.orcastrike.core.transport.InProcessTransport;
import io.orcastrike.result.Delivery;
import io.orcastrike.result.RecordedInterval;
import io.orcastrike.result.RunReport;
import io.orcastrike.spi.IntervalSink;
import io.orcastrike.spi.PluginSettings;
import io.orcastrike.spi.RefusedException;
import io.orcastrike.spi.ResultSink;
import io.orcastrike.spi.SinkProvider;
import io.orcastrike.spi.Transport;
import io.orcastrike.spi.TransportProvider;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The lookup. PluginCommandsTest covers plug-ins with classes of their own. */
@Timeout(60)
public class PluginsTest {
  private static final PluginSettings NONE = PluginSettings.of(Map.of());
  private static final String WEBHOOK = "chat:https://chat.example/hooks/T0KEN";

  @TempDir Path folder;

  /** Quotes its address, as client libraries do. */
  public static class Chat implements SinkProvider {
    @Override
    public Set<String> schemes() {
      return Set.of("chat");
    }

    @Override
    public ResultSink create(String address, PluginSettings settings) {
      URI webhook = URI.create(address.substring("chat:".length()));
      return new ResultSink() {
        @Override
        public String name() {
          return "chat " + webhook;
        }

        @Override
        public void ended(RunReport report) throws IOException {
          throw new IOException("403 for " + webhook, new IOException("POST " + webhook.getPath()));
        }
      };
    }
  }

  public static final class Archive extends Chat {
    @Override
    public ResultSink create(String address, PluginSettings settings) {
      return new IntervalSink() {
        @Override
        public String name() {
          return address;
        }

        @Override
        public void check() {}

        @Override
        public boolean isRequired() {
          return false;
        }

        @Override
        public void recorded(RecordedInterval interval) {}

        @Override
        public void ended(RunReport report) {}

        @Override
        public Delivery delivery() {
          return new Delivery(name(), false, "403 for " + address);
        }
      };
    }
  }

  public static final class OtherChat extends Chat {}

  public static final class Broken extends Chat {
    public Broken() {
      throw new NoClassDefFoundError("org/acme/Client");
    }
  }

  public static final class Stuck extends Chat {
    public Stuck() throws InterruptedException {
      new CountDownLatch(1).await();
    }
  }

  public static final class Broker implements TransportProvider {
    private static final Semaphore LATE = new Semaphore(0);
    private static final CountDownLatch CLOSED = new CountDownLatch(1);

    @Override
    public Set<String> schemes() {
      return Set.of("broker");
    }

    @Override
    public Transport connect(String address, PluginSettings settings) throws IOException {
      return switch (URI.create(address).getHost()) {
        case "refusing" -> throw new RefusedException("wrong password in " + address);
        case "buggy" -> throw new IllegalStateException("bug at " + address);
        case "empty" -> null;
        case "late" -> late();
        default -> new InProcessTransport();
      };
    }

    private static Transport late() {
      LATE.acquireUninterruptibly();
      return new Transport() {
        @Override
        public void publish(String channel, byte[] message) {}

        @Override
        public Subscription subscribe(String... channels) {
          throw new UnsupportedOperationException();
        }

        @Override
        public void close() {
          CLOSED.countDown();
        }
      };
    }
  }

  private List<Path> path(Class<?> service, String... providers) throws IOException {
    Path services = Files.createDirectories(folder.resolve("META-INF/services"));
    Files.write(services.resolve(service.getName()), List.of(providers));
    return List.of(folder);
  }

  private Plugins chat() throws Exception {
    return Plugins.load(path(SinkProvider.class, Chat.class.getName()));
  }

  private static String trace(Throwable thrown) {
    StringWriter text = new StringWriter();
    thrown.printStackTrace(new PrintWriter(text));
    return text.toString();
  }

  @Test
  void carriesMessagesOverProvidedTransport() throws Exception {
    try (Plugins plugins = Plugins.load(path(TransportProvider.class, Broker.class.getName()));
        Transport transport = plugins.transport("broker://here").open(NONE);
        Transport.Subscription inbox = transport.subscribe("one")) {
      transport.publish("one", new byte[] {1});

      assertThat(inbox.next(Duration.ofSeconds(20))).hasValue(new byte[] {1});
      assertThat(transport).hasToString("broker://here");
      assertThat(List.of(transport).indexOf(transport)).as("it equals itself").isZero();
    }
  }

  @Test
  void listsKnownSchemesForUnknownOne() throws Exception {
    try (Plugins plugins = chat()) {
      assertThatIllegalArgumentException()
          .isThrownBy(() -> plugins.sink("https://chat.example/T0KEN"))
          .withMessage("no sink for the address https://chat.example/***; known schemes: chat");
      assertThatIllegalArgumentException()
          .isThrownBy(() -> plugins.transport("T0KEN"))
          .withMessage("no transport for the address ***; known schemes: none");
    }
  }

  @Test
  void namesBothProvidersOfOneScheme() throws Exception {
    String[] both = {Chat.class.getName(), OtherChat.class.getName()};
    try (Plugins plugins = Plugins.load(path(SinkProvider.class, both))) {
      assertThatIllegalArgumentException()
          .isThrownBy(() -> plugins.sink(WEBHOOK))
          .withMessageContainingAll(both);
    }
  }

  @Test
  void rejectsMissingAndBrokenFiles() throws Exception {
    assertThatIOException()
        .isThrownBy(() -> Plugins.load(List.of(folder.resolve("gone.jar"))))
        .withMessage("plug-in not found: " + folder.resolve("gone.jar"));
    Path half = Files.writeString(folder.resolve("half.jar"), "PK");
    assertThatIOException()
        .isThrownBy(() -> Plugins.load(List.of(folder)))
        .withMessageStartingWith(half + " is not a readable jar");
  }

  @Test
  void rejectsBrokenProviders() {
    assertThatIOException()
        .isThrownBy(() -> Plugins.load(path(SinkProvider.class, "org.acme.Gone")))
        .withMessageContaining("org.acme.Gone not found");
    assertThatIOException()
        .isThrownBy(() -> Plugins.load(path(SinkProvider.class, Broken.class.getName())))
        .withMessageContainingAll(Broken.class.getName(), "org/acme/Client", "libraries");
    assertThatIOException()
        .isThrownBy(
            () ->
                Plugins.load(path(SinkProvider.class, Stuck.class.getName()), Duration.ofMillis(1)))
        .withMessage("loading the plug-ins took more than 1 ms");
  }

  @Test
  void closesTransportThatConnectsTooLate() throws Exception {
    Broker broker = new Broker();
    String address = "broker://late";
    Endpoint<Transport> endpoint =
        new Endpoint<>(
            Transport.class,
            new PluginGuard(broker, address),
            settings -> broker.connect(address, settings),
            Duration.ofMillis(1));

    assertThatIOException()
        .isThrownBy(() -> endpoint.open(NONE))
        .withMessage("opening broker://late took more than 1 ms");
    Broker.LATE.release();
    Broker.CLOSED.await();
  }

  @Test
  void ignoresContextClassLoader() throws Exception {
    URL[] test = {path(SinkProvider.class, Chat.class.getName()).getFirst().toUri().toURL()};
    ClassLoader before = Thread.currentThread().getContextClassLoader();
    try (URLClassLoader context = new URLClassLoader(test, before)) {
      Thread.currentThread().setContextClassLoader(context);
      try (Plugins plugins = Plugins.load(List.of())) {
        assertThatIllegalArgumentException().isThrownBy(() -> plugins.sink(WEBHOOK));
      }
    } finally {
      Thread.currentThread().setContextClassLoader(before);
    }
  }

  @Test
  void masksAddressInWhatSinkSays() throws Exception {
    try (Plugins plugins = chat();
        ResultSink sink = plugins.sink(WEBHOOK).open(NONE)) {
      Throwable thrown = catchThrowable(() -> sink.ended(null));

      assertThat(sink).isNotInstanceOf(IntervalSink.class);
      assertThat(sink.name()).isEqualTo("chat https://chat.example/***/***");
      assertThat(thrown)
          .isInstanceOf(IOException.class)
          .hasMessage("403 for https://chat.example/***/***");
      assertThat(trace(thrown)).contains("POST /***/***").doesNotContain("T0KEN");
      assertThat(trace(catchThrowable(() -> plugins.sink(WEBHOOK + " ").open(NONE))))
          .contains("Illegal character in path")
          .doesNotContain("T0KEN");
    }
  }

  @Test
  void masksAddressInDelivery() throws Exception {
    try (Plugins plugins = Plugins.load(path(SinkProvider.class, Archive.class.getName()));
        IntervalSink sink = (IntervalSink) plugins.sink(WEBHOOK).open(NONE)) {
      String shown = "chat:https://chat.example/***/***";

      assertThat(sink.delivery()).isEqualTo(new Delivery(shown, false, "403 for " + shown));
    }
  }

  @Test
  void masksAddressInWhatProviderThrows() throws Exception {
    try (Plugins plugins = Plugins.load(path(TransportProvider.class, Broker.class.getName()))) {
      assertThat(catchThrowable(() -> plugins.transport("broker://ann:pw@refusing").open(NONE)))
          .isInstanceOf(RefusedException.class)
          .hasMessage("wrong password in broker://ann:***@refusing");
      assertThatIllegalArgumentException()
          .isThrownBy(() -> plugins.transport("broker://buggy?password=T0KEN==").open(NONE))
          .withMessageContainingAll(Broker.class.getName(), "bug at broker://buggy?password=***");
      assertThatIllegalArgumentException()
          .isThrownBy(() -> plugins.transport("broker://empty").open(NONE))
          .withMessageContaining("it returned null");
    }
  }

  @Test
  void masksEncodedAndDecodedWordsButNotLongerOnes() {
    AddressMask mask = new AddressMask("chat:https://host/hooks/a%21bcd", "chat:https://host/***");

    assertThat(mask.apply("webhooks: host%2Fhooks a!bcd a%21bcd"))
        .isEqualTo("webhooks: host%2F*** *** ***");
  }
}
