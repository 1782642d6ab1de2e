package io.orcastrike.probes.internal.profile;

import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What a thread waits for inside a well-known client or server. */
public enum Peer {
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

  /** Returns the peer whose client or server has this fully qualified method. */
  public static Optional<Peer> of(String method) {
    return Stream.of(values()).filter(peer -> peer.pattern.matcher(method).lookingAt()).findFirst();
  }

  /** Returns the activity of a thread that waits for it. */
  public Activity activity() {
    return this == HTTP ? Activity.HTTP : Activity.SOCKET;
  }

  /** Returns the description of a thread that waits for it. */
  public String description() {
    return "waiting for " + title;
  }

  /** Returns the product's name; empty if only the protocol is known. */
  public String resource() {
    return this == HTTP || this == GRPC || this == CLIENT ? "" : title;
  }

  /** Tells whether a JDBC connection can lead to it. */
  public boolean isSqlDatabase() {
    return switch (this) {
      case POSTGRESQL, MYSQL, MARIADB, ORACLE, SQL_SERVER, H2 -> true;
      case MONGODB, REDIS, KAFKA, RABBITMQ, GRPC, HTTP, CLIENT -> false;
    };
  }
}
