package io.orcastrike.http.internal.sse;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Parses an event stream as in the HTML standard, 9.2.6, from pieces of any size.
 *
 * <p>Used by one thread at a time.
 */
public final class EventParser {
  private static final Pattern MILLIS = Pattern.compile("0*[0-9]{1,18}");

  private final long maxBytes;
  private final ByteArrayOutputStream line = new ByteArrayOutputStream();
  private StringBuilder data = new StringBuilder();
  private String type = "";
  private String id;
  private String lastId;
  private long retryMillis = -1;
  private long dataBytes;
  private boolean isFirstLine = true;
  private boolean isAfterReturn;

  /** Receives complete events. */
  public interface Listener {
    /** Takes one event. */
    void event(String type, String data, String id) throws IOException;
  }

  /**
   * Creates a parser.
   *
   * @param maxBytes the limit for an event's data together with the current line
   * @param lastId the last id of the previous connection, or empty
   */
  public EventParser(long maxBytes, String lastId) {
    this.maxBytes = maxBytes;
    this.id = lastId;
    this.lastId = lastId;
  }

  /** Parses the first bytes of an array. */
  public void parse(byte[] bytes, int count, Listener listener) throws IOException {
    int from = 0;
    for (int at = 0; at < count; at++) {
      byte next = bytes[at];
      if (next == '\r' || next == '\n') {
        if (next == '\r' || !isAfterReturn) {
          append(bytes, from, at);
          endLine(listener);
        }
        from = at + 1;
      }
      isAfterReturn = next == '\r';
    }
    append(bytes, from, count);
  }

  /** Returns the id to resume from; that of an incomplete event does not count. */
  public String lastId() {
    return lastId;
  }

  /** Returns the reconnection time that the server set, or -1. */
  public long retryMillis() {
    return retryMillis;
  }

  /** Tells whether an event has begun and not ended. */
  public boolean isInEvent() {
    return !data.isEmpty() || line.toString(UTF_8).startsWith("data");
  }

  private void append(byte[] bytes, int from, int to) throws IOException {
    if (dataBytes + line.size() + (to - from) > maxBytes) {
      throw new IOException(
          String.format(
              Locale.ROOT, "an event exceeds %,d bytes; raise maxBody(...) to allow it", maxBytes));
    }
    line.write(bytes, from, to - from);
  }

  private void endLine(Listener listener) throws IOException {
    String text = line.toString(UTF_8);
    if (isFirstLine && text.startsWith("\uFEFF")) {
      text = text.substring(1);
    }
    isFirstLine = false;
    int colon = text.indexOf(':');
    if (text.isEmpty()) {
      dispatch(listener);
    } else if (colon < 0) {
      field(text, "");
    } else {
      int value = colon + (text.startsWith(" ", colon + 1) ? 2 : 1);
      field(text.substring(0, colon), text.substring(value));
    }
    line.reset();
  }

  private void field(String name, String value) {
    switch (name) {
      case "data" -> {
        data.append(value).append('\n');
        dataBytes += line.size();
      }
      case "event" -> type = value;
      case "id" -> id = value.indexOf('\0') < 0 ? value : id;
      case "retry" ->
          retryMillis = MILLIS.matcher(value).matches() ? Long.parseLong(value) : retryMillis;
      default -> {} // a comment or an unknown field
    }
  }

  private void dispatch(Listener listener) throws IOException {
    lastId = id;
    if (!data.isEmpty()) {
      listener.event(type.isEmpty() ? "message" : type, data.substring(0, data.length() - 1), id);
      data = new StringBuilder();
    }
    dataBytes = 0;
    type = "";
  }
}
