package io.orcastrike.core.internal.protocol.sim;

import io.orcastrike.core.internal.protocol.Envelope;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** A leader's journal on an unreliable disk, which may lose unsynced entries. */
final class SimJournal {
  private final List<Envelope> synced = new ArrayList<>();
  private final List<Envelope> written = new ArrayList<>();

  void write(Envelope entry) {
    written.add(entry);
  }

  void sync() {
    synced.addAll(written);
    written.clear();
  }

  /** Persists a random prefix of the entries that were not synced. */
  void syncInPart(SplittableRandom random) {
    if (!written.isEmpty()) {
      synced.addAll(written.subList(0, random.nextInt(written.size() + 1)));
    }
  }

  /** What was not synced is gone. */
  void tear() {
    written.clear();
  }

  /** Returns what is still there. */
  List<Envelope> safe() {
    return List.copyOf(synced);
  }
}
