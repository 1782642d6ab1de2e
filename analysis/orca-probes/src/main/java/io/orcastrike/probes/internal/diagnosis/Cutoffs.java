package io.orcastrike.probes.internal.diagnosis;

/** The amounts from which the rules of the diagnosis take something into account. */
final class Cutoffs {
  /** The least share of something that counts as its main part. */
  static final double HALF = 0.5;

  /** The least share of something that is worth naming. */
  static final double NOTABLE = 0.25;

  /** What fewer dumps show may be chance, however many threads they have. */
  static final int MIN_SAMPLES = 3;

  private Cutoffs() {}
}
