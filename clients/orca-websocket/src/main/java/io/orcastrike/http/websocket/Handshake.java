package io.orcastrike.http.websocket;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.orcastrike.api.Iteration;
import io.orcastrike.http.BodyReader;
import io.orcastrike.http.internal.upgrade.Upgrade;
import io.orcastrike.http.internal.wire.Http2Connector.Transport;
import io.orcastrike.http.internal.wire.ResponseHead;
import io.orcastrike.http.internal.wire.Switched;
import io.orcastrike.http.internal.wire.WireRequest;
import io.orcastrike.http.internal.wire.WireResponse;
import io.orcastrike.http2.internal.Deflate;
import java.io.IOException;
import java.io.InputStream;
import java.net.ProtocolException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The opening handshake of RFC 6455, section 4.1.
 *
 * <p>Used by one thread, once.
 */
final class Handshake implements BodyReader, Upgrade {
  private static final String GUID = "258EAFA5-E914-47DA-95CA-C5AB0DC85B11";
  private static final Pattern SCHEME = Pattern.compile("(?i)^ws(?=s?://)");
  private static final String PROTOCOL = "Sec-WebSocket-Protocol";

  private final Settings settings;
  private final String path;
  private final String key;
  private List<String> offered = List.of();
  private @Nullable Result result;
  private UnaryOperator<String> mask = UnaryOperator.identity();

  /** An upgraded connection, and what was agreed for it. */
  record Result(
      String name,
      Transport transport,
      String subprotocol,
      @Nullable Deflate deflate,
      Iteration iteration) {}

  Handshake(Settings settings, String path) {
    this.settings = settings;
    this.path = path;
    byte[] nonce = new byte[16];
    ThreadLocalRandom.current().nextBytes(nonce);
    this.key = Base64.getEncoder().encodeToString(nonce);
  }

  /** Returns null if the handshake has not succeeded. */
  @Nullable Result result() {
    return result;
  }

  /** Returns what takes the tokens of the handshake out of a text. */
  UnaryOperator<String> mask() {
    return mask;
  }

  @Override
  public void maskWith(UnaryOperator<String> ofCall) {
    mask = ofCall;
  }

  @Override
  public List<String> fields(WireRequest request) {
    Stream<String> own =
        request.values(PROTOCOL).stream().flatMap(value -> Stream.of(value.split(",")));
    offered =
        Stream.concat(own.map(String::strip), settings.subprotocols().stream())
            .filter(name -> !name.isEmpty())
            .distinct()
            .toList();
    List<String> fields = new ArrayList<>(List.of("Upgrade", "websocket"));
    fields.addAll(List.of("Sec-WebSocket-Version", "13", "Sec-WebSocket-Key", key));
    if (!offered.isEmpty()) {
      fields.addAll(List.of(PROTOCOL, String.join(", ", offered)));
    }
    if (settings.compression()) {
      fields.addAll(List.of("Sec-WebSocket-Extensions", Deflate.OFFER));
    }
    return fields;
  }

  @Override
  public String httpAddress(String address) {
    return SCHEME.matcher(address).replaceFirst("http");
  }

  @Override
  public void accept(WireResponse response, Iteration iteration) throws IOException {
    String name = "WebSocket %s on %s".formatted(path, response.origin());
    ResponseHead head = response.head();
    if (!(response.body() instanceof Switched switched)) {
      throw failed(
          name,
          "expected status 101, was %s; check the path, and that proxies forward the Upgrade header"
              .formatted(response.status()));
    }
    if (!"websocket".equalsIgnoreCase(head.first("Upgrade"))
        || !expectedAnswer().equals(head.first("Sec-WebSocket-Accept"))) {
      throw failed(name, "the header Upgrade or Sec-WebSocket-Accept is missing or wrong");
    }
    String chosen = Objects.requireNonNullElse(head.first(PROTOCOL), "");
    if (offered.isEmpty() ? !chosen.isEmpty() : !offered.contains(chosen)) {
      throw failed(
          name,
          settings.subprotocols().containsAll(offered) // any other may be a token
              ? "the server chose %s, but subprotocols(...) offers %s"
                  .formatted(chosen.isEmpty() ? "no subprotocol" : chosen, offered)
              : "the server chose none of the subprotocols in the header " + PROTOCOL);
    }
    Deflate deflate = extension(name, head);
    result = new Result(name, switched.take(), chosen, deflate, iteration);
  }

  private @Nullable Deflate extension(String name, ResponseHead head) throws ProtocolException {
    String header = String.join(",", head.all("Sec-WebSocket-Extensions"));
    if (header.isBlank()) {
      return null;
    }
    Deflate deflate = settings.compression() ? Deflate.agreed(header, settings.maxMessage()) : null;
    if (deflate == null) {
      throw failed(name, "the server chose an extension that was not offered: " + header);
    }
    return deflate;
  }

  private String expectedAnswer() {
    try {
      byte[] hash = MessageDigest.getInstance("SHA-1").digest((key + GUID).getBytes(US_ASCII));
      return Base64.getEncoder().encodeToString(hash);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has SHA-1", e);
    }
  }

  private static ProtocolException failed(String name, String why) {
    return new ProtocolException("handshake of %s failed: %s".formatted(name, why));
  }

  @Override
  public void read(InputStream body) {
    throw new IllegalStateException("an upgrade has no body");
  }
}
