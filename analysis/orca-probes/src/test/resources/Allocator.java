import java.lang.management.ManagementFactory;
import java.util.Collections;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * A target for Java 17 and newer. For each byte of its standard input, it allocates 200 MB 200
 * frames below a lambda, and prints the processor time of that in milliseconds.
 */
public class Allocator {
  static volatile Object kept;

  public static void main(String[] arguments) throws Exception {
    List<?> nested = Collections.nCopies(1, new StringBuilder("x".repeat(1000)));
    for (int depth = 0; depth < 100; depth++) {
      nested = Collections.unmodifiableList(Collections.synchronizedList(nested));
    }
    var threads = ManagementFactory.getPlatformMXBean(com.sun.management.ThreadMXBean.class);
    System.out.println();
    while (System.in.read() >= 0) {
      long nanos = threads.getCurrentThreadCpuTime();
      copy(nested, threads::getCurrentThreadAllocatedBytes);
      System.out.println((threads.getCurrentThreadCpuTime() - nanos) / 1e6);
    }
  }

  static void copy(List<?> list, LongSupplier bytes) {
    long until = bytes.getAsLong() + 200_000_000;
    Runnable once = () -> kept = list.toString();
    while (bytes.getAsLong() < until) {
      once.run();
    }
  }
}
