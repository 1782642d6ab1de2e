package io.orcastrike.grpc;

import static io.grpc.Metadata.ASCII_STRING_MARSHALLER;
import static io.grpc.Metadata.BINARY_BYTE_MARSHALLER;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Any;
import com.google.protobuf.Duration;
import com.google.protobuf.Message;
import com.google.rpc.BadRequest;
import com.google.rpc.DebugInfo;
import com.google.rpc.RetryInfo;
import io.grpc.Metadata;
import io.grpc.Status;
import io.orcastrike.api.Target;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertificateExpiredException;
import java.util.Random;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Test;

class CallFailureTest {
  private static final BadRequest ZIP =
      BadRequest.newBuilder()
          .addFieldViolations(
              BadRequest.FieldViolation.newBuilder()
                  .setField("zip")
                  .setDescription("needs five digits"))
          .build();

  @Test
  void showsTypesAndStringsOfDetails() {
    byte[] status =
        status(
            ZIP,
            RetryInfo.newBuilder().setRetryDelay(Duration.newBuilder().setSeconds(300)).build(),
            DebugInfo.newBuilder().setDetail("größer\nals 5").build());

    assertThat(failure(Status.ABORTED.withDescription("no"), trailers(status)))
        .hasMessage(
            "ABORTED: no [BadRequest zip needs five digits; RetryInfo; DebugInfo größer\n"
                + "als 5] (a/B at c:1)");
  }

  @Test
  void explainsAServerWithoutHttp2() {
    var http1 =
        new Exception(
            "First received frame was not SETTINGS. Hex dump for first 5 bytes: 485454502f");
    assertThat(failure(Status.INTERNAL.withCause(http1), new Metadata()))
        .hasMessageContaining("not SETTINGS (a/B at c:1); this is not a gRPC port, or it uses TLS");

    var alert = new SSLException("OPENSSL_internal:TLSV1_ALERT_NO_APPLICATION_PROTOCOL");
    assertThat(failure(Status.UNAVAILABLE.withCause(alert), new Metadata()))
        .hasMessageContaining("the server does not offer HTTP/2");
  }

  @Test
  void toleratesMalformedDetails() {
    Random random = new Random(1);
    for (int i = 0; i < 1_000; i++) {
      byte[] status = status(ZIP);
      status[random.nextInt(status.length)] = (byte) random.nextInt();
      assertThat(failure(Status.ABORTED, trailers(status)).getMessage())
          .matches("ABORTED[\\P{Cc}\\s]+");
    }
  }

  @Test
  void omitsDeeplyNestedDetails() {
    Message nested = ZIP;
    for (int i = 0; i < 100; i++) {
      nested = Any.pack(nested);
    }
    assertThat(failure(Status.ABORTED, trailers(status(nested)))).hasMessageNotContaining("zip");
  }

  @Test
  void showsTrailersWithoutCredentials() {
    Metadata trailers = trailers(status(ZIP));
    trailers.put(Metadata.Key.of("x-request-id", ASCII_STRING_MARSHALLER), "4711");
    trailers.put(Metadata.Key.of("x-auth-token", ASCII_STRING_MARSHALLER), "s3cret");
    trailers.put(Metadata.Key.of("authorization", ASCII_STRING_MARSHALLER), "Basic s3cret");
    trailers.put(Metadata.Key.of("key-bin", BINARY_BYTE_MARSHALLER), new byte[] {65});

    assertThat(failure(Status.ABORTED, trailers).responseText().lines())
        .containsExactly(
            "ABORTED",
            "authorization: ***",
            "key-bin: (binary data)",
            "x-auth-token: ***",
            "x-request-id: 4711");
    assertThat(Trailers.text(trailers)).contains("details-bin: BadRequest zip needs five digits");
  }

  @Test
  void namesRootCauseOfFailedConnection() {
    assertThat(handshakeFailure(new CertPathBuilderException("no path")))
        .hasMessageContainingAll("no path", "the certificate is not trusted", "trustManager(");
    assertThat(handshakeFailure(new CertificateExpiredException("NotAfter: 2020")))
        .hasMessage("UNAVAILABLE: io exception: NotAfter: 2020 (a/B at c:1)");
  }

  private static CallFailure handshakeFailure(Exception root) {
    Status status = Status.UNAVAILABLE.withDescription("io exception");
    return failure(status.withCause(new SSLException("general problem", root)), new Metadata());
  }

  private static CallFailure failure(Status status, Metadata trailers) {
    return new CallFailure(status, trailers, "a/B", Target.of("c:1"), new Throwable());
  }

  private static byte[] status(Message... details) {
    var status = com.google.rpc.Status.newBuilder().setCode(10).setMessage("no");
    for (Message each : details) {
      status.addDetails(Any.pack(each));
    }
    return status.build().toByteArray();
  }

  private static Metadata trailers(byte[] status) {
    Metadata trailers = new Metadata();
    trailers.put(Metadata.Key.of("grpc-status-details-bin", BINARY_BYTE_MARSHALLER), status);
    return trailers;
  }
}
