package io.orcastrike.http.internal.html;

import io.orcastrike.http.internal.encoding.RequestAddress;
import io.orcastrike.http.internal.wire.Origin;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** How much of its URL a page reveals to the servers that it calls (W3C Referrer Policy). */
public enum ReferrerPolicy {
  NO_REFERRER,
  NO_REFERRER_WHEN_DOWNGRADE,
  SAME_ORIGIN,
  ORIGIN,
  STRICT_ORIGIN,
  ORIGIN_WHEN_CROSS_ORIGIN,
  STRICT_ORIGIN_WHEN_CROSS_ORIGIN,
  UNSAFE_URL;

  private static final int MAX_LENGTH = 4_096;

  /** Returns the last policy that is known, or the browsers' default. */
  static ReferrerPolicy lastOf(List<String> names) {
    for (String name : names.reversed()) {
      for (ReferrerPolicy policy : values()) {
        if (policy.name().replace('_', '-').equalsIgnoreCase(name.strip())) {
          return policy;
        }
      }
    }
    return STRICT_ORIGIN_WHEN_CROSS_ORIGIN;
  }

  /** Returns the value of {@code Referer}; null: none is sent. */
  public @Nullable String referer(RequestAddress page, Origin to) {
    boolean isSame = page.origin().equals(to);
    boolean isWhole =
        switch (this) {
          case NO_REFERRER, ORIGIN, STRICT_ORIGIN -> false;
          case SAME_ORIGIN, ORIGIN_WHEN_CROSS_ORIGIN, STRICT_ORIGIN_WHEN_CROSS_ORIGIN -> isSame;
          case NO_REFERRER_WHEN_DOWNGRADE, UNSAFE_URL -> true;
        };
    String origin = page.origin().url();
    boolean fits = origin.length() + page.target().length() <= MAX_LENGTH;
    return hides(page.origin(), to) ? null : origin + (isWhole && fits ? page.target() : "/");
  }

  /** Returns the value of {@code Origin} for a POST. */
  public String origin(RequestAddress page, Origin to) {
    return hides(page.origin(), to) ? "null" : page.origin().url();
  }

  private boolean hides(Origin from, Origin to) {
    return switch (this) {
      case NO_REFERRER -> true;
      case SAME_ORIGIN -> !from.equals(to);
      case NO_REFERRER_WHEN_DOWNGRADE, STRICT_ORIGIN, STRICT_ORIGIN_WHEN_CROSS_ORIGIN ->
          from.secure() && !to.secure();
      case ORIGIN, ORIGIN_WHEN_CROSS_ORIGIN, UNSAFE_URL -> false;
    };
  }
}
