package io.orcastrike.probes.internal.threads;

import io.orcastrike.probes.internal.profile.Activity;
import io.orcastrike.probes.internal.profile.DatabaseRecorder;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What a thread waits for inside a well-known client or server. */
enum Peer {
  POSTGRESQL(DatabaseRecorder.POSTGRESQL, "org\\.postgresql\\."),
  MYSQL("MySQL", "com\\.mysql\\."),
  MARIADB("MariaDB", "org\\.mariadb\\."),
  ORACLE("Oracle", "oracle\\.(jdbc|net)\\."),
  SQL_SERVER("SQL Server", "com\\.microsoft\\.sqlserver\\."),
  H2("H2", "org\\.h2\\."),
  MONGODB("MongoDB", "com\\.mongodb\\."),
  REDIS("Redis", "io\\.lettuce\\.|redis\\.clients\\.|org\\.redisson\\."),
  KAFKA("Kafka", "org\\.apache\\.kafka\\."),
  RABBITMQ("RabbitMQ", "com\\.rabbitmq\\."),
  GRPC("a gRPC response", "io\\.grpc\\.stub\\.ClientCalls"),
  HTTP(
      "an HTTP response",
      "jdk\\.internal\\.net\\.http\\.|okhttp3\\.|okio\\.|org\\.apache\\.(http|hc)\\."
          + "|.*(HttpClient|ClientHttp)"),
  CLIENT(
      "the client",
      "org\\.apache\\.tomcat\\.util\\.net\\.|org\\.eclipse\\.jetty\\.server\\.Http(In|Out)put"
          + "|sun\\.net\\.httpserver\\.Request|io\\.undertow\\.io\\.");

  private final String title;
  private final Pattern pattern;

  Peer(String name, String regex) {
    title = name;
    pattern = Pattern.compile(regex);
  }

  static Optional<Peer> of(String method) {
    return Stream.of(values()).filter(peer -> peer.pattern.matcher(method).lookingAt()).findFirst();
  }

  Doing awaited() {
    return new Doing(
        this == HTTP ? Activity.HTTP : Activity.SOCKET,
        "waiting for " + title,
        this == HTTP || this == GRPC || this == CLIENT ? "" : title);
  }
}
