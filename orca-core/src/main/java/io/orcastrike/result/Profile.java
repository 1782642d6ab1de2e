package io.orcastrike.result;

import io.orcastrike.api.Experimental;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Where the request threads of one JVM spent their wall-clock time, from thread dumps after the
 * warm-up. A stack's samples divided by the dumps give the average number of threads in it.
 *
 * <p>In a run that was not slow, all seconds count as fast. Otherwise, seconds that were neither
 * clearly slow nor clearly fast are left out.
 *
 * <p>Immutable.
 */
@Experimental
public interface Profile {
  /** Returns the JVM, as in {@linkplain TargetMetric#source a metric's source}. */
  String source();

  /** Returns how many dumps of the slow seconds the profile has. */
  int slowDumps();

  /** Returns how many dumps of the fast seconds the profile has. */
  int fastDumps();

  /** Returns the share of the time, 0 to 1, for which the dumps paused the JVM. */
  double pausedShare();

  /** Returns the longest pause for a dump, which the highest percentiles may include. */
  Duration longestPause();

  /**
   * Returns the five places with the most threads in the slow seconds, the fullest first; none if
   * the run was not slow. Unlike the stacks, they include the busy threads of pools.
   */
  List<CodePlace> places();

  /**
   * Returns at most 200 stacks, the most frequent first. If there were more, the last one has no
   * frames and stands for all the rest.
   */
  List<Stack> stacks();

  /**
   * A line of code, and the threads that were doing the same there.
   *
   * @param label the application's innermost method, such as {@code Cart.add (line 12)}, or else a
   *     library or its filter
   * @param pool the name of the threads' pool, unless they were handling requests
   * @param activity such as {@code using the CPU} or {@code waiting for PostgreSQL}
   * @param libraryMethod the innermost one that most of them were in, such as {@code BCrypt.key}
   * @param holder the label of the place that most often held what they waited for, if it was seen
   *     in another method
   * @param slowThreads their average number in the dumps of the slow seconds
   * @param fastThreads the same for the fast seconds; 0 if those have no dumps
   */
  @Experimental
  record CodePlace(
      String label,
      Optional<String> pool,
      String activity,
      Optional<String> libraryMethod,
      Optional<String> holder,
      double slowThreads,
      double fastThreads) {}

  /**
   * Request threads that were doing the same in the same place.
   *
   * @param frames outermost first. Between two frames of the application, each library has only the
   *     frame by which it was entered, but the innermost library has each of its methods once.
   *     Direct recursion has one frame
   * @param activity such as {@code using the CPU} or {@code waiting for PostgreSQL}
   * @param slow how many threads had this stack, summed over the dumps of the slow seconds
   * @param fast the same for the fast seconds
   */
  @Experimental
  record Stack(List<Frame> frames, String activity, long slow, long fast) {
    /** Copies the frames. */
    public Stack {
      frames = List.copyOf(frames);
    }
  }

  /**
   * A method on a stack.
   *
   * @param type the full name of its class
   * @param method its name; for a lambda, that of the method that contains it
   * @param line in the source file; 0 if it is unknown, and for a library
   * @param application whether it is the application's own code, or else a library's or the JDK's
   */
  @Experimental
  record Frame(String type, String method, int line, boolean application) {
    /** Returns a short name, such as {@code Cart.add (line 12)}. */
    public String label() {
      String name = type.substring(type.lastIndexOf('.') + 1).replace('$', '.') + "." + method;
      return line > 0 ? name + " (line " + line + ")" : name;
    }
  }
}
