package io.orcastrike.core.internal.loader;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The constant pool of a class file.
 *
 * <p>Immutable, as long as nobody changes the file.
 *
 * @see <a href="https://docs.oracle.com/javase/specs/jvms/se21/html/jvms-4.html#jvms-4.4">The
 *     format</a>
 */
final class ConstantPool {
  private static final int TEXT = 1;
  private static final int CLASS = 7;
  private static final int FIELD = 9;
  private static final int METHOD = 10;
  private static final int INTERFACE_METHOD = 11;
  private static final int NAME_AND_TYPE = 12;

  /** The offset of the constant count. The first constant follows it. */
  private static final int COUNT_AT = 8;

  private static final int MAGIC = 0xCAFEBABE;

  private final ByteBuffer file;

  /** The offset of each constant's tag byte. */
  private final int[] places;

  private final int end;

  /**
   * Reads the constants.
   *
   * @throws IOException if it is not a valid class file
   */
  ConstantPool(byte[] classFile) throws IOException {
    file = ByteBuffer.wrap(classFile);
    if (classFile.length < COUNT_AT + 2 || file.getInt(0) != MAGIC) {
      throw new IOException("invalid class file: bad magic number");
    }
    places = new int[Short.toUnsignedInt(file.getShort(COUNT_AT))];
    int at = COUNT_AT + 2;
    for (int i = 1; i < places.length; i++) {
      if (at + 3 > classFile.length) {
        throw new IOException("invalid class file: truncated constant pool");
      }
      places[i] = at;
      int kind = classFile[at];
      at += 1 + length(kind, at + 1);
      i += kind == 5 || kind == 6 ? 1 : 0; // a long or double takes two slots
    }
    if (at > classFile.length) {
      throw new IOException("invalid class file: truncated constant pool");
    }
    end = at;
  }

  private int length(int kind, int at) throws IOException {
    return switch (kind) {
      case TEXT -> 2 + Short.toUnsignedInt(file.getShort(at));
      case CLASS, 8, 16, 19, 20 -> 2;
      case 15 -> 3;
      case 3, 4, FIELD, METHOD, INTERFACE_METHOD, NAME_AND_TYPE, 17, 18 -> 4;
      case 5, 6 -> 8;
      default -> throw new IOException("invalid class file: unknown constant pool tag " + kind);
    };
  }

  /** Returns the offset at which the pool ends. */
  int end() {
    return end;
  }

  private boolean is(int kind, int index) {
    return index > 0
        && index < places.length
        && places[index] > 0
        && file.get(places[index]) == kind;
  }

  /** Returns a UTF-8 constant. */
  String text(int index) throws IOException {
    if (!is(TEXT, index)) {
      throw new IOException("invalid class file: name not found in the constant pool");
    }
    int from = places[index] + 1;
    return new DataInputStream(new ByteArrayInputStream(file.array(), from, file.capacity() - from))
        .readUTF();
  }

  /** Returns the name of a class, with dots. */
  String className(int index) throws IOException {
    return text(operand(CLASS, index, 0)).replace('/', '.');
  }

  /** A field, method or constructor that a class uses. */
  record Member(String owner, String name, String descriptor) {}

  /** Returns the members that the class uses. */
  List<Member> members() throws IOException {
    List<Member> members = new ArrayList<>();
    for (int i = 1; i < places.length; i++) {
      int kind = file.get(places[i]);
      if (kind == FIELD || kind == METHOD || kind == INTERFACE_METHOD) {
        int member = operand(kind, i, 1);
        members.add(
            new Member(
                className(operand(kind, i, 0)),
                text(operand(NAME_AND_TYPE, member, 0)),
                text(operand(NAME_AND_TYPE, member, 1))));
      }
    }
    return members;
  }

  /** Returns one of the indexes that a constant holds, or 0 if it is of another kind. */
  private int operand(int kind, int index, int position) {
    return is(kind, index)
        ? Short.toUnsignedInt(file.getShort(places[index] + 1 + 2 * position))
        : 0;
  }
}
