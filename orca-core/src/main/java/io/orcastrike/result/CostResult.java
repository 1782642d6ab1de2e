package io.orcastrike.result;

import io.orcastrike.api.Cost;
import io.orcastrike.api.Experimental;
import java.util.List;
import java.util.OptionalDouble;

/**
 * What an iteration cost the system under test, summed over all watched processes. It is the
 * increase between readings after the warm-up, divided by the iterations between the same readings.
 *
 * <p>Immutable.
 */
@Experimental
public interface CostResult {
  /** Returns the {@linkplain Cost#id id} of a well-known cost, or the name of a counter. */
  String name();

  /**
   * Returns the amount per iteration: bytes, milliseconds, or what the counter counts. It is empty
   * if it is unknown.
   */
  OptionalDouble perIteration();

  /**
   * Returns the standard error of that amount, from its variation within the run. It is empty with
   * only one period between readings. Separate runs usually differ by more.
   */
  OptionalDouble standardError();

  /**
   * Returns the share of the measured iterations, 0 to 1, that lay between readings. It is 0 if the
   * amount is unknown. Below a half, the cost decides no threshold and is not compared.
   */
  double coverage();

  /**
   * Returns up to 100 methods with the largest shares, the largest first. Only allocated bytes and
   * processor time have any.
   */
  List<Method> methods();

  /**
   * The innermost method of the application in a part of Flight Recorder's samples. It includes the
   * library code that it calls. Where a stack has none, it is a library.
   *
   * @param name the class's full name and the method's name; for a lambda, the enclosing method's
   * @param label such as {@code Cart.add} or {@code org.thymeleaf}
   * @param share of the cost, 0 to 1
   * @param standardError of the share, due to sampling
   */
  @Experimental
  record Method(String name, String label, double share, double standardError) {}
}
