package io.orcastrike.http;

import io.orcastrike.api.UsageException;
import io.orcastrike.http.internal.encoding.HeaderField;
import io.orcastrike.http.internal.encoding.RequestAddress;
import io.orcastrike.http.internal.exchange.DefaultHeaders;
import io.orcastrike.http.internal.wire.RequestBody;
import io.orcastrike.http.internal.wire.WireRequest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A request that is about to be sent, as a {@link RequestHook} sees it.
 *
 * <p>Used by one thread, until the hook returns.
 */
public final class OutgoingRequest {
  private final WireRequest request;
  private final RequestAddress address;
  private final long maxBody;
  private final List<HeaderField> fields = new ArrayList<>();

  OutgoingRequest(WireRequest request, RequestAddress address, long maxBody) {
    this.request = request;
    this.address = address;
    this.maxBody = maxBody;
    for (int i = 0; i < request.fields().size(); i += 2) {
      fields.add(new HeaderField(request.fields().get(i), request.fields().get(i + 1)));
    }
  }

  /** Returns the method, such as {@code POST}. */
  public String method() {
    return request.method();
  }

  /** Returns the whole URL, encoded as it is sent. */
  public String url() {
    return address.url();
  }

  /** Returns the end of the URL, such as {@code /search?q=red%20shoes}. */
  public String pathAndQuery() {
    return address.target();
  }

  /**
   * Returns a copy of the headers, with {@code Host} and cookies, sorted by name. Names ignore
   * case.
   */
  public Map<String, List<String>> headers() {
    Map<String, List<String>> all = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    fields.forEach(
        field -> all.computeIfAbsent(field.name(), _ -> new ArrayList<>()).add(field.value()));
    return all;
  }

  /**
   * Returns a copy of the body, which has no bytes if there is none. It is absent if a {@link
   * BodyWriter} streams it.
   *
   * @throws IOException if its file cannot be read
   * @throws UsageException if it is larger than {@link HttpBuilder#maxBody}
   */
  public Optional<byte[]> body() throws IOException {
    RequestBody body = request.body();
    if (body == null) {
      return Optional.of(new byte[0]);
    }
    if (!body.isRepeatable()) {
      return Optional.empty();
    }
    long length = body.length().orElseThrow();
    if (length > maxBody) {
      throw new UsageException(
          "beforeRequest cannot read a body of %s bytes; raise maxBody(...)".formatted(length));
    }
    ByteArrayOutputStream bytes = new ByteArrayOutputStream((int) length);
    body.writeTo(bytes);
    return Optional.of(bytes.toByteArray());
  }

  /**
   * Sets a header, in place of all others with that name.
   *
   * @throws IllegalArgumentException if it cannot be sent, or is managed by the client, as {@code
   *     Host} and {@code Content-Length} are
   */
  public OutgoingRequest header(String name, String value) {
    HeaderField field = new HeaderField(name, value);
    if (DefaultHeaders.OF_THE_WIRE.stream().anyMatch(field::is)) {
      throw new IllegalArgumentException("beforeRequest cannot set the header " + name);
    }
    fields.removeIf(each -> each.is(name));
    fields.add(field);
    return this;
  }

  List<String> fields() {
    return fields.stream().flatMap(field -> Stream.of(field.name(), field.value())).toList();
  }
}
