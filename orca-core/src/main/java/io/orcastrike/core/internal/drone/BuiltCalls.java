package io.orcastrike.core.internal.drone;

import io.orcastrike.api.client.BuiltCall;
import io.orcastrike.core.internal.recorder.UnsentSteps;
import org.jspecify.annotations.Nullable;

/**
 * The calls that an iteration has built and not yet sent.
 *
 * <p>Safe for use by many threads.
 */
final class BuiltCalls {
  /**
   * Bounds the memory of an iteration that forgets a call in a loop, and the search of the list.
   */
  private static final int MAX_UNSENT = 1_000;

  private @Nullable Call newest;
  private int unsent;
  private boolean hasSent;

  /** A linked list, since there is rarely more than one. */
  private final class Call implements BuiltCall {
    final String step;
    @Nullable Call older;

    Call(String step) {
      this.step = step;
    }

    @Override
    public void sent() {
      remove(this);
    }
  }

  /** Fails an iteration that sent nothing. A stack trace would show only the iteration's end. */
  private static final class UnsentCallException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    UnsentCallException(String step) {
      super(UnsentSteps.failure(step), null, false, false);
    }
  }

  synchronized BuiltCall add(String step) {
    Call call = new Call(step);
    if (unsent < MAX_UNSENT) {
      call.older = newest;
      newest = call;
      unsent++;
    }
    return call;
  }

  private synchronized void remove(Call call) {
    hasSent = true;
    Call newer = null;
    for (Call each = newest; each != null; newer = each, each = each.older) {
      if (each == call) {
        if (newer == null) {
          newest = call.older;
        } else {
          newer.older = call.older;
        }
        call.older = null;
        unsent--;
        return;
      }
    }
  }

  /** Records the calls that are left, and returns the iteration's failure if it has sent none. */
  synchronized @Nullable Throwable end(UnsentSteps steps) {
    String oldest = null;
    for (Call each = newest; each != null; each = each.older) {
      steps.add(each.step);
      oldest = each.step;
    }
    return oldest == null || hasSent ? null : new UnsentCallException(oldest);
  }
}
