package io.orcastrike.nativetls;

import io.orcastrike.http.Http;
import io.orcastrike.http.HttpBuilder;
import io.orcastrike.testkit.FakeIteration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The base of tests that run with each provider and each version of TLS. */
@Timeout(120)
@ParameterizedClass
@MethodSource("io.orcastrike.nativetls.BothProviders#combinations")
abstract class BothProviders {
  @Parameter(0)
  String provider;

  @Parameter(1)
  String protocol;

  /** Under -Pmachine, the tests also run with the JDK's provider, for comparison. */
  static List<Arguments> combinations() {
    List<Arguments> all =
        List.of(
            Arguments.of("BoringSSL", "TLSv1.3"),
            Arguments.of("BoringSSL", "TLSv1.2"),
            Arguments.of("JDK", "TLSv1.3"),
            Arguments.of("JDK", "TLSv1.2"));
    return Integer.getInteger("tests.cases", 1) > 1 ? all : all.subList(0, 2);
  }

  /** Netty counts the engines, contexts, sessions and buffers that are in use; see the POM. */
  @AfterEach
  void freesNativeMemory() throws Exception {
    Class.forName("io.orcastrike.shaded.io.netty.util.LeakPresenceDetector")
        .getMethod("check")
        .invoke(null);
  }

  TlsServer server(TlsServer.Script script) throws Exception {
    return new TlsServer("server", protocol, script);
  }

  /** Returns a client that trusts the root. */
  HttpBuilder client(TlsServer server) {
    return client("localhost", server.port()).trust(TlsServer.file("root.pem"));
  }

  /** Returns a client for a host at 127.0.0.1. */
  HttpBuilder client(String host, int port) {
    HttpBuilder client = Http.to("https://" + host + ":" + port).connectionsPerUser(1);
    if (!host.equals("127.0.0.1")) {
      client.resolve(host, "127.0.0.1");
    }
    return provider.equals("JDK") ? client.withoutNativeTls() : client;
  }

  static String get(HttpBuilder client) throws Exception {
    try (Http http = client.open();
        FakeIteration it = new FakeIteration()) {
      return http.user(it).get("/").text();
    }
  }
}
