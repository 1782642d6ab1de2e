package io.orcastrike.core.internal.loader;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;

/**
 * A class's name, supertypes and modifiers, read without loading it. Unlike ASM, this accepts class
 * files of any version, so that a test for a newer Java is found and can be reported as such.
 *
 * @param name with dots
 * @param ancestors the direct superclass and interfaces
 * @param modifiers as {@link Class#getModifiers} returns them
 * @see <a href="https://docs.oracle.com/javase/specs/jvms/se21/html/jvms-4.html">The format</a>
 */
record ClassFileHeader(String name, List<String> ancestors, int modifiers) {
  /**
   * Reads a class file.
   *
   * @throws IOException if it is not a valid class file
   */
  static ClassFileHeader of(byte[] content) throws IOException {
    ConstantPool pool = new ConstantPool(content);
    DataInputStream in =
        new DataInputStream(
            new ByteArrayInputStream(content, pool.end(), content.length - pool.end()));
    int modifiers = in.readUnsignedShort();
    String name = pool.className(in.readUnsignedShort());
    List<String> ancestors = new ArrayList<>();
    int superclass = in.readUnsignedShort();
    if (superclass != 0) {
      ancestors.add(pool.className(superclass));
    }
    for (int left = in.readUnsignedShort(); left > 0; left--) {
      ancestors.add(pool.className(in.readUnsignedShort()));
    }
    skipMembers(in); // fields
    skipMembers(in); // methods
    return new ClassFileHeader(name, List.copyOf(ancestors), declared(in, pool, name, modifiers));
  }

  /** Tells whether the class is public and concrete. */
  boolean isInstantiable() {
    return Modifier.isPublic(modifiers)
        && !Modifier.isAbstract(modifiers)
        && !Modifier.isInterface(modifiers);
  }

  private static void skipMembers(DataInputStream in) throws IOException {
    for (int members = in.readUnsignedShort(); members > 0; members--) {
      in.skipNBytes(6);
      for (int attributes = in.readUnsignedShort(); attributes > 0; attributes--) {
        in.skipNBytes(2);
        in.skipNBytes(Integer.toUnsignedLong(in.readInt()));
      }
    }
  }

  /** A nested class has its true modifiers in an attribute. */
  private static int declared(DataInputStream in, ConstantPool pool, String name, int flags)
      throws IOException {
    for (int attributes = in.readUnsignedShort(); attributes > 0; attributes--) {
      boolean wanted = pool.text(in.readUnsignedShort()).equals("InnerClasses");
      long length = Integer.toUnsignedLong(in.readInt());
      if (!wanted) {
        in.skipNBytes(length);
        continue;
      }
      for (int classes = in.readUnsignedShort(); classes > 0; classes--) {
        String inner = pool.className(in.readUnsignedShort());
        in.skipNBytes(4);
        int modifiers = in.readUnsignedShort();
        if (inner.equals(name)) {
          return modifiers;
        }
      }
    }
    return flags;
  }
}
