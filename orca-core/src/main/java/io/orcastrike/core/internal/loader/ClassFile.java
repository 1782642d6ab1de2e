package io.orcastrike.core.internal.loader;

import java.lang.classfile.ClassModel;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.reflect.AccessFlag;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a class file says of its class. Reflection cannot tell which members a class uses, and would
 * have to load every class of a large jar to find the few tests.
 *
 * @param isConcrete whether the class is public and not abstract
 * @param supertypes the names of the direct superclass and interfaces
 */
record ClassFile(boolean isConcrete, List<String> supertypes, List<Member> used) {
  /** Where a class file has its major version. */
  private static final int VERSION_OFFSET = 6;

  /** A field, method or constructor that a class uses. */
  record Member(String owner, String name, String descriptor) {}

  /**
   * Reads a class file. An invalid one has nothing in it: the JVM reports it, if it is loaded. One
   * of a newer Java is read as one of this, so that its test is found, and refused with the reason.
   */
  static ClassFile of(byte[] content) {
    try {
      ByteBuffer known = ByteBuffer.wrap(content.clone());
      known.putShort(VERSION_OFFSET, (short) java.lang.classfile.ClassFile.latestMajorVersion());
      return of(java.lang.classfile.ClassFile.of().parse(known.array()));
    } catch (IllegalArgumentException | IndexOutOfBoundsException _) {
      return new ClassFile(false, List.of(), List.of());
    }
  }

  private static ClassFile of(ClassModel model) {
    List<Member> used = new ArrayList<>();
    for (PoolEntry entry : model.constantPool()) {
      if (entry instanceof MemberRefEntry it) {
        used.add(new Member(name(it.owner()), it.name().stringValue(), it.type().stringValue()));
      }
    }
    return new ClassFile(
        model.flags().has(AccessFlag.PUBLIC) && !model.flags().has(AccessFlag.ABSTRACT),
        Stream.concat(model.superclass().stream(), model.interfaces().stream())
            .map(ClassFile::name)
            .toList(),
        used);
  }

  private static String name(ClassEntry type) {
    return type.asInternalName().replace('/', '.');
  }
}
