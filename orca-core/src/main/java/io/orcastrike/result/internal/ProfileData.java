package io.orcastrike.result.internal;

import io.orcastrike.result.Profile;
import java.time.Duration;
import java.util.List;

/** The implementation of {@link Profile}. */
public record ProfileData(
    String source,
    int slowDumps,
    int fastDumps,
    double pausedShare,
    Duration longestPause,
    List<CodePlace> places,
    List<Stack> stacks)
    implements Profile {
  /** Copies the lists. */
  public ProfileData {
    places = List.copyOf(places);
    stacks = List.copyOf(stacks);
  }

  /** Returns a profile of any class as this record. */
  public static ProfileData copyOf(Profile it) {
    return new ProfileData(
        it.source(),
        it.slowDumps(),
        it.fastDumps(),
        it.pausedShare(),
        it.longestPause(),
        it.places(),
        it.stacks());
  }
}
