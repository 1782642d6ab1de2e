package io.orcastrike.http.websocket;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.netty.handler.codec.http.websocketx.extensions.WebSocketExtension;
import io.netty.handler.codec.http.websocketx.extensions.WebSocketExtensionData;
import io.netty.handler.codec.http.websocketx.extensions.WebSocketExtensionUtil;
import io.netty.handler.codec.http.websocketx.extensions.compression.PerMessageDeflateClientExtensionHandshaker;
import io.orcastrike.api.Iteration;
import io.orcastrike.http.BodyReader;
import io.orcastrike.http.internal.upgrade.Upgrade;
import io.orcastrike.http.internal.wire.ResponseHead;
import io.orcastrike.http.internal.wire.Switched;
import io.orcastrike.http.internal.wire.WireResponse;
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
import org.jspecify.annotations.Nullable;

/**
 * The opening handshake of RFC 6455, section 4.1.
 *
 * <p>Used by one thread, once.
 */
final class Handshake implements BodyReader, Upgrade {
  private static final String GUID = "258EAFA5-E914-47DA-95CA-C5AB0DC85B11";

  private final WebSockets client;
  private final Settings settings;
  private final String path;
  private final String key;
  private @Nullable WebSocket socket;

  Handshake(WebSockets client, Settings settings, String path) {
    this.client = client;
    this.settings = settings;
    this.path = path;
    byte[] nonce = new byte[16];
    ThreadLocalRandom.current().nextBytes(nonce);
    this.key = Base64.getEncoder().encodeToString(nonce);
  }

  /** Returns the socket; null if the handshake has not succeeded. */
  @Nullable WebSocket socket() {
    return socket;
  }

  @Override
  public List<String> fields() {
    List<String> fields = new ArrayList<>(List.of("Upgrade", "websocket"));
    fields.addAll(List.of("Sec-WebSocket-Version", "13", "Sec-WebSocket-Key", key));
    if (!settings.subprotocols().isEmpty()) {
      fields.addAll(List.of("Sec-WebSocket-Protocol", String.join(", ", settings.subprotocols())));
    }
    if (settings.compression()) {
      fields.addAll(List.of("Sec-WebSocket-Extensions", "permessage-deflate"));
    }
    return fields;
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
    String chosen = Objects.requireNonNullElse(head.first("Sec-WebSocket-Protocol"), "");
    List<String> offered = settings.subprotocols();
    if (offered.isEmpty() ? !chosen.isEmpty() : !offered.contains(chosen)) {
      throw failed(
          name,
          "the server chose %s, but subprotocols(...) offers %s"
              .formatted(chosen.isEmpty() ? "no subprotocol" : chosen, offered));
    }
    WebSocketExtension deflate = extension(name, head);
    socket = new WebSocket(client.start(name, switched.take(), deflate), chosen, iteration);
  }

  private @Nullable WebSocketExtension extension(String name, ResponseHead head)
      throws ProtocolException {
    String header = String.join(",", head.all("Sec-WebSocket-Extensions"));
    if (header.isBlank()) {
      return null;
    }
    List<WebSocketExtensionData> chosen = WebSocketExtensionUtil.extractExtensions(header);
    WebSocketExtension deflate =
        settings.compression() && chosen.size() == 1
            ? new PerMessageDeflateClientExtensionHandshaker(
                    6, false, 15, true, false, settings.maxMessage())
                .handshakeExtension(chosen.getFirst())
            : null;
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
