package io.orcastrike.http.internal.exchange;

import io.orcastrike.api.client.JoinGuard;
import io.orcastrike.http.internal.encoding.HeaderField;
import io.orcastrike.http.internal.encoding.RequestHead;
import io.orcastrike.http.internal.wire.Origin;
import java.lang.module.ModuleDescriptor;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The header fields that every request of a client, or of one user, has.
 *
 * <p>Immutable.
 */
public final class DefaultHeaders {
  public static final List<String> OF_THE_WIRE =
      List.of("Connection", "Content-Length", "Host", "Transfer-Encoding");

  /** Its identity tells it from an equal field that the test has set. */
  private static final HeaderField GZIP = new HeaderField("Accept-Encoding", "gzip");

  private final List<HeaderField> fields;

  DefaultHeaders(List<HeaderField> fields) {
    this.fields = List.copyOf(fields);
  }

  /** Returns the configured headers, plus the built-in ones that they do not override. */
  public static DefaultHeaders of(List<HeaderField> configured, boolean gzip, boolean keepAlive) {
    List<HeaderField> sent = new ArrayList<>();
    if (!isAmong(configured, "User-Agent")) {
      sent.add(
          new HeaderField("User-Agent", "orca/" + Objects.requireNonNullElse(version(), "dev")));
    }
    if (gzip && !isAmong(configured, "Accept-Encoding")) {
      sent.add(GZIP);
    }
    if (!keepAlive) {
      sent.add(new HeaderField("Connection", "close"));
    }
    sent.addAll(configured);
    return new DefaultHeaders(sent);
  }

  /**
   * Returns a field that may be a default.
   *
   * @throws IllegalArgumentException if it cannot be sent, or depends on the request
   */
  public static HeaderField field(String name, String value) {
    JoinGuard.requireNoOptional(value, name);
    HeaderField field = new HeaderField(name, value);
    if (OF_THE_WIRE.stream().anyMatch(field::is) && !field.is("Connection", "keep-alive")) {
      throw new IllegalArgumentException(
          "header %s is set for each request and cannot be a default".formatted(name));
    }
    return field;
  }

  /** Returns a copy in which a field takes the place of those with its name. */
  public DefaultHeaders with(HeaderField field) {
    return new DefaultHeaders(Stream.concat(except(field.name()), Stream.of(field)).toList());
  }

  /** Returns a copy without the fields of a name. */
  public DefaultHeaders without(String name) {
    return new DefaultHeaders(except(name).toList());
  }

  /** Returns a copy with one token in place of another. */
  public DefaultHeaders replacing(String token, String other) {
    return new DefaultHeaders(fields.stream().map(each -> each.replacing(token, other)).toList());
  }

  /** Returns the fields, in the order in which they are sent. */
  public List<HeaderField> fields() {
    return fields;
  }

  private Stream<HeaderField> except(String name) {
    return fields.stream().filter(field -> !field.is(name));
  }

  /** Returns Orca's version. In a named module, the module holds it, not the package. */
  private static @Nullable String version() {
    ModuleDescriptor module = DefaultHeaders.class.getModule().getDescriptor();
    return module == null
        ? DefaultHeaders.class.getPackage().getImplementationVersion()
        : module.rawVersion().orElse(null);
  }

  /**
   * Adds {@code Host} and the default headers, except those that the call sets itself.
   *
   * @param isOwn whether it goes to the client's target, which alone gets all of them
   */
  @SuppressWarnings("ReferenceEquality")
  public void addTo(RequestHead head, Origin origin, boolean isOwn, List<HeaderField> ofCall) {
    if (!isAmong(ofCall, "Host")) {
      head.host(origin);
    }
    for (HeaderField field : fields) {
      // A server that compresses may ignore the range, and a part of a gzip body cannot be decoded.
      boolean spoilsRange = field == GZIP && (isAmong(ofCall, "Range") || has("Range"));
      if (!spoilsRange && (isOwn || field.isSafeForAnyOrigin()) && !isAmong(ofCall, field.name())) {
        head.field(field);
      }
    }
  }

  public boolean has(String name) {
    return isAmong(fields, name);
  }

  /** Returns the value of a field; null: there is none. */
  public @Nullable String first(String name) {
    return first(fields, name);
  }

  public static boolean isAmong(List<HeaderField> fields, String name) {
    return first(fields, name) != null;
  }

  public static @Nullable String first(List<HeaderField> fields, String name) {
    for (HeaderField field : fields) { // a stream would cost every call half a per cent
      if (field.is(name)) {
        return field.value();
      }
    }
    return null;
  }
}
