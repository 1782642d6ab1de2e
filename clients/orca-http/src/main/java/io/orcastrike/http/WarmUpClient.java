package io.orcastrike.http;

import io.orcastrike.api.Iteration;
import io.orcastrike.api.client.ClientContext;
import io.orcastrike.http.internal.exchange.Route;
import io.orcastrike.http.internal.session.Client;
import io.orcastrike.http.internal.session.HttpSettings;
import io.orcastrike.http.internal.session.HttpSettingsBuilder;
import io.orcastrike.http.internal.socket.TlsSettings;
import io.orcastrike.http.internal.warmup.EchoServer;
import io.orcastrike.http.internal.warmup.HttpWarmUp;
import io.orcastrike.http.internal.wire.Origin;
import io.orcastrike.http.internal.wire.PhaseTimings;
import io.orcastrike.http.internal.wire.WireRequest;
import io.orcastrike.http.internal.wire.WireResponse;
import io.orcastrike.http.internal.wire.WireSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * A client with the settings of a test's own, which calls a warm-up server instead of the target.
 *
 * <p>Safe for use by many threads.
 */
final class WarmUpClient implements HttpWarmUp.Client {
  private static final int MAX_CONNECTIONS = 8;

  private final Client client;
  private final CallDefaults defaults =
      new CallDefaults(JsonCodec.builtIn(), List.of(), List.of(), false, false);

  WarmUpClient(HttpSettings settings, Origin server, boolean http2) {
    TlsSettings tls = TlsSettings.of(settings.wire().tls().engines().options().forWarmUp());
    this.client =
        new Client(
            HttpSettingsBuilder.builder(settings)
                .origin(server)
                .http2(http2)
                .limit(Math.min(settings.limit(), MAX_CONNECTIONS))
                .wire(WireSettings.standard().withTls(tls))
                .userKeys(Optional.empty())
                .hook(Optional.empty())
                .marks(Optional.empty())
                .maxBody(EchoServer.LENGTH)
                .build());
  }

  /** Warms up the code that a client with these settings needs. */
  static void warmUp(HttpSettings settings, ClientContext drone) {
    Origin target = settings.origin();
    try {
      if (target.secure()) { // even without time to warm up, users must not wait for a provider
        settings.wire().tls().prepare(settings.http2());
      }
      HttpWarmUp.Clients clients = (server, http2) -> new WarmUpClient(settings, server, http2);
      new HttpWarmUp(target.secure(), settings.http2(), clients).runOn(drone);
    } catch (IOException e) {
      throw new UncheckedIOException(e.getMessage(), e);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void run(Iteration it) throws IOException, InterruptedException {
    HttpUser user = new HttpUser(client.user(it), defaults);
    long number = it.number();
    user.get("/");
    user.step("warm-up").query("q", number).check(HttpCheck.status(200)).get("/{n}", number);
  }

  @Override
  public void ping() throws IOException, InterruptedException {
    Route route = client.route("GET", "/");
    WireRequest request = Objects.requireNonNull(route.plain(route.target()));
    try (WireResponse reply =
        client.connections().exchange(client.settings().origin(), request, new PhaseTimings())) {
      reply.discard();
    }
  }

  @Override
  public void close() {
    client.close();
  }
}
