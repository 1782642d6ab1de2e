package io.orcastrike.core.internal.loader;

import static java.lang.invoke.MethodType.methodType;

import io.orcastrike.core.internal.loader.ClassFile.Member;
import io.orcastrike.spi.TestNotFoundException;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Refuses a test that was compiled against an incompatible API. The JVM would notice only at the
 * first call, which may be in the middle of a run, and it would look like a mistake in the test.
 */
final class ApiCheck {
  private ApiCheck() {}

  static void require(Set<Member> used, TestClassLoader loader, Path test)
      throws TestNotFoundException {
    for (Member member : used) {
      if (isGone(member, loader)) {
        throw TestNotFoundException.of(
            "the test was built for an incompatible version of Orca",
            test,
            "it uses %s, which is missing or different in this version"
                .formatted(
                    member.name().equals("<init>")
                        ? "a constructor of " + member.owner()
                        : member.owner() + "." + member.name()),
            "rebuild it for "
                + OrcaVersion.ofHost().map("Orca "::concat).orElse("this version of Orca"));
      }
    }
  }

  /** A missing module or library does not count: it has its own error, if the test needs it. */
  private static boolean isGone(Member member, TestClassLoader loader) {
    try {
      return !has(loader.loadClass(member.owner()), member);
    } catch (ClassNotFoundException _) {
      return loader.missingModuleOf(member.owner()) == null;
    } catch (NoClassDefFoundError _) {
      return false;
    }
  }

  private static boolean has(Class<?> type, Member member) {
    Stream<String> descriptors;
    if (member.name().equals("<init>")) {
      descriptors =
          Stream.of(type.getDeclaredConstructors())
              .map(each -> methodType(void.class, each.getParameterTypes()).descriptorString());
    } else if (member.descriptor().startsWith("(")) {
      descriptors =
          Stream.of(type.getMethods(), type.getDeclaredMethods(), Object.class.getMethods())
              .flatMap(Stream::of)
              .filter(each -> each.getName().equals(member.name()))
              .map(
                  each ->
                      methodType(each.getReturnType(), each.getParameterTypes())
                          .descriptorString());
    } else {
      descriptors =
          Stream.of(type.getFields())
              .filter(each -> each.getName().equals(member.name()))
              .map(each -> each.getType().descriptorString());
    }
    return descriptors.anyMatch(member.descriptor()::equals);
  }
}
