package io.orcastrike.http.internal.call;

import java.io.IOException;

/** A part of a call. */
@FunctionalInterface
public interface Action {
  void run() throws IOException, InterruptedException;
}
