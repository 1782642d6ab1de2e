package io.orcastrike.http;

/**
 * Code that runs {@linkplain HttpBuilder#beforeRequest before each request}, on many threads at
 * once.
 */
@FunctionalInterface
public interface RequestHook {
  /**
   * Looks at a request and sets its headers, on the thread of the call.
   *
   * @throws Exception to fail the call without sending this request. A programming error, such as a
   *     {@code NullPointerException}, ends the run
   */
  void beforeRequest(OutgoingRequest request) throws Exception;
}
