package io.orcastrike.core.internal.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.ConnectException;
import java.net.SocketException;
import java.net.UnknownHostException;
import org.junit.jupiter.api.Test;

class ShortageTest {

  @Test
  void detectsShortageInWrappedExceptions() {
    SocketException files = new SocketException("Too many open files");

    assertThat(Shortage.of(files)).contains(Shortage.FILES);
    assertThat(Shortage.of(new UncheckedIOException(new IOException("no luck", files))))
        .contains(Shortage.FILES);
    assertThat(Shortage.of(new IOException("io_uring(..) failed: No buffer space available")))
        .contains(Shortage.BUFFERS);
    assertThat(Shortage.of(new BindException("Cannot assign requested address")))
        .contains(Shortage.PORTS);
    assertThat(Shortage.of(new BindException("10.0.0.7 has no free local port")))
        .contains(Shortage.PORTS);
    assertThat(Shortage.of(new IllegalStateException(new OutOfMemoryError("Java heap space"))))
        .contains(Shortage.MEMORY);
    assertThat(Shortage.of(new ConnectException().initCause(new UnknownHostException("shop"))))
        .contains(Shortage.NAME);
  }

  @Test
  void ignoresTargetFailures() {
    assertThat(Shortage.of(null)).isEmpty();
    assertThat(Shortage.of(new ConnectException("Connection refused"))).isEmpty();
    assertThat(Shortage.of(new IOException("Too many open files, says the server"))).isEmpty();
    assertThat(Shortage.of(new IllegalStateException("Too many open files"))).isEmpty();
  }
}
