package io.orcastrike.probes.internal.jfr;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.ObjectInputFilter;
import java.io.ObjectInputStream;
import java.rmi.server.UID;
import org.jspecify.annotations.Nullable;

/** The reply to one call. Nothing else that a target sends is deserialized. */
final class JmxReply extends InputStream {
  /** The outcome of a call that threw no exception. */
  static final int NORMAL = 1;

  /** Open types, their collections, and exceptions. No stubs, since RMI would dial their hosts. */
  private static final ObjectInputFilter FILTER =
      ObjectInputFilter.Config.createFilter(
          "maxdepth=20;maxarray=200000;maxrefs=200000;"
              + "java.lang.*;java.util.*;java.io.*;java.nio.file.*;java.rmi.*;"
              + "javax.management.*;javax.management.openmbean.*;"
              + "java.security.GeneralSecurityException;javax.security.auth.login.*;!*");

  /** A filter is not asked about strings, however long. The largest answer is a thread dump. */
  private static final long MAX_MEGABYTES = 100;

  private final InputStream source;
  private long bytes;

  private JmxReply(InputStream source) {
    this.source = source;
  }

  /**
   * Returns the result of a method of JMX, and leaves the stream open.
   *
   * @throws Exception the one that the target has sent, if any
   */
  static @Nullable Object read(InputStream source, Class<?> type) throws Exception {
    var in = new ObjectInputStream(new BufferedInputStream(new JmxReply(source)));
    in.setObjectInputFilter(FILTER);
    boolean isNormal = in.readByte() == NORMAL;
    UID.read(in);
    try {
      if (!isNormal) {
        throw in.readObject() instanceof Exception e ? e : new IOException("not a JMX port");
      } else if (type == boolean.class) {
        return in.readBoolean();
      }
      return type == void.class ? null : in.readObject();
    } catch (ClassNotFoundException e) {
      throw new IOException(e);
    }
  }

  @Override
  public int read() throws IOException {
    count(1);
    return source.read();
  }

  @Override
  public int read(byte[] buffer, int offset, int length) throws IOException {
    int read = source.read(buffer, offset, length);
    count(read);
    return read;
  }

  private void count(int read) throws IOException {
    bytes += read;
    if (bytes > MAX_MEGABYTES << 20) {
      throw new IOException("an answer exceeds " + MAX_MEGABYTES + " MB");
    }
  }
}
