package io.orcastrike.http.internal.session;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.InputStream;
import java.util.Locale;

/**
 * Finds marks in what a test reads of a streamed body, without keeping the body.
 *
 * <p>Used by one thread at a time.
 */
public final class StreamSearch {
  private final Marks marks;
  private final String own;

  /** What was read since the last search, after as much of the rest as may begin a mark. */
  private final byte[] window = new byte[8 * 1024];

  private int length;
  private boolean hasOwn;
  private String other = "";

  /** Creates a search on behalf of the owner of a mark. */
  public StreamSearch(Marks marks, String own) {
    this.marks = marks;
    this.own = own;
  }

  /** Returns a stream through which the test reads a body. */
  public InputStream watch(InputStream body) {
    return new InputStream() {
      private final byte[] one = new byte[1];

      @Override
      public int read() throws IOException {
        int next = body.read();
        if (next >= 0) {
          one[0] = (byte) next;
          add(one, 0, 1);
        }
        return next;
      }

      @Override
      public int read(byte[] bytes, int offset, int max) throws IOException {
        int count = body.read(bytes, offset, max);
        add(bytes, offset, count);
        return count;
      }

      @Override
      public int available() throws IOException {
        return body.available();
      }

      @Override
      public void close() throws IOException {
        body.close();
      }
    };
  }

  /** Returns a text with the marks that matter so far: the user's own, and one of another owner. */
  public String found() {
    search();
    return (hasOwn ? own : "") + " " + other;
  }

  private void add(byte[] bytes, int offset, int count) {
    for (int done = 0; done < count; ) {
      if (length == window.length) {
        search();
      }
      int more = Math.min(count - done, window.length - length);
      System.arraycopy(bytes, offset + done, window, length, more);
      length += more;
      done += more;
    }
  }

  private void search() {
    String text = new String(window, 0, length, ISO_8859_1).toLowerCase(Locale.ROOT);
    hasOwn = hasOwn || text.contains(own);
    int at = marks.indexOfOther(text, own);
    if (at >= 0) {
      other = text.substring(at, at + Marks.LENGTH);
    }
    int kept = Math.min(length, Marks.LENGTH - 1);
    System.arraycopy(window, length - kept, window, 0, kept);
    length = kept;
  }
}
