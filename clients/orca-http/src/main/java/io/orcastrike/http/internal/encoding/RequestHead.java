package io.orcastrike.http.internal.encoding;

import io.orcastrike.http.internal.wire.Origin;
import io.orcastrike.http.internal.wire.RequestBody;
import io.orcastrike.http.internal.wire.WireRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Collects the headers of a request. */
public final class RequestHead {
  private final String method;
  private final String target;
  private final List<String> fields = new ArrayList<>(16);

  public RequestHead(String method, String target) {
    this.method = method;
    this.target = target;
  }

  public RequestHead host(Origin origin) {
    return add("Host", origin.authority());
  }

  public RequestHead field(HeaderField field) {
    return add(field.name(), field.value());
  }

  public RequestHead cookies(@Nullable String cookies) {
    return cookies == null ? this : add("Cookie", cookies);
  }

  public RequestHead trace(@Nullable String traceparent) {
    return traceparent == null ? this : add("traceparent", traceparent);
  }

  /** Adds the header for the body's length or for chunked encoding. */
  public RequestHead framing(OptionalLong length) {
    return length.isPresent()
        ? add("Content-Length", Long.toString(length.getAsLong()))
        : add("Transfer-Encoding", "chunked");
  }

  /** Returns the request. Nothing may be added afterwards. */
  public WireRequest request(@Nullable RequestBody body) {
    return new WireRequest(method, target, fields, body);
  }

  private RequestHead add(String name, String value) {
    fields.add(name);
    fields.add(value);
    return this;
  }
}
