package io.orcastrike.spi;

import io.orcastrike.api.Experimental;
import io.orcastrike.api.internal.ErrorMessage;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Thrown if a test cannot be loaded. The message gives the problem, location, likely cause and
 * remedy.
 */
public final class TestNotFoundException extends Exception {
  private static final long serialVersionUID = 1L;

  /** A setting of a loader that a caller can offer to change. */
  @Experimental
  public enum Setting {
    /** Whether snapshots are allowed. */
    SNAPSHOTS,
    /** Which repositories are searched. */
    REPOSITORIES,
    /** Whether downloads are turned off. */
    OFFLINE,
    /** The folder that keeps downloads. */
    LOCAL_REPOSITORY
  }

  private final @Nullable Setting setting;

  /** Creates the exception. */
  public TestNotFoundException(String message) {
    this(message, null);
  }

  /** Creates the exception with a cause. */
  public TestNotFoundException(String message, @Nullable Throwable cause) {
    this(message, cause, null);
  }

  private TestNotFoundException(
      String message, @Nullable Throwable cause, @Nullable Setting setting) {
    super(message, cause);
    this.setting = setting;
  }

  /** Creates the exception with a message of four parts: what, where, why, and what to try. */
  public static TestNotFoundException of(
      String what, Object where, String likelyCause, String remedy) {
    return of(what, where, likelyCause, remedy, null);
  }

  /** Creates the exception with a cause, and a message of the same four parts. */
  public static TestNotFoundException of(
      String what, Object where, String likelyCause, String remedy, @Nullable Throwable cause) {
    return new TestNotFoundException(ErrorMessage.of(what, where, likelyCause, remedy), cause);
  }

  /** Returns a copy of this exception that names the setting which would fix the problem. */
  @Experimental
  public TestNotFoundException withSetting(Setting setting) {
    return new TestNotFoundException(String.valueOf(getMessage()), getCause(), setting);
  }

  /** Returns the setting that would fix the problem, if there is one. */
  @Experimental
  public Optional<Setting> setting() {
    return Optional.ofNullable(setting);
  }
}
