package io.orcastrike.core.internal.bundle;

import static io.orcastrike.core.internal.bundle.ConstantPool.METHOD;
import static io.orcastrike.core.internal.bundle.ConstantPool.NAME_AND_TYPE;
import static io.orcastrike.core.internal.bundle.ConstantPool.TEXT;
import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Rewrites calls to {@code Runtime.halt} as {@code Runtime.exit}. A halted process cannot report
 * how its run ended, and would look like a pass.
 */
final class HaltCalls {
  private static final byte[] EXIT = "exit".getBytes(US_ASCII);
  private static final int MAX_CONSTANTS = 0xffff;

  private HaltCalls() {}

  /** Returns a class file as it is, or a changed copy of it. */
  static byte[] replaced(byte[] file) {
    try {
      ConstantPool pool = new ConstantPool(file);
      for (int i = 1; i < pool.count(); i++) {
        if (pool.is(METHOD, i) && isHalt(pool, i)) {
          return replaced(file, pool, i);
        }
      }
      return file;
    } catch (IOException | IndexOutOfBoundsException e) {
      return file; // the JVM says what is wrong with it
    }
  }

  private static boolean isHalt(ConstantPool pool, int method) {
    return pool.isText(pool.reference(pool.reference(method, 1), 0), "halt")
        && pool.isText(pool.reference(pool.reference(method, 0), 0), "java/lang/Runtime");
  }

  /** Points the method at a new name constant, because the old one may be used elsewhere. */
  private static byte[] replaced(byte[] file, ConstantPool pool, int method) {
    int name = pool.count();
    int type = pool.reference(pool.reference(method, 1), 1);
    if (name + 2 > MAX_CONSTANTS) {
      return file;
    }
    int added = 3 + EXIT.length + 5;
    return ByteBuffer.allocate(file.length + added)
        .put(file, 0, pool.end())
        .put((byte) TEXT)
        .putShort((short) EXIT.length)
        .put(EXIT)
        .put((byte) NAME_AND_TYPE)
        .putShort((short) name)
        .putShort((short) type)
        .put(file, pool.end(), file.length - pool.end())
        .putShort(ConstantPool.COUNT_AT, (short) (name + 2))
        .putShort(pool.at(method, 1), (short) (name + 1))
        .array();
  }
}
