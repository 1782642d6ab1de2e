package io.orcastrike.result;

/** Series that were added up under one key. */
record MergedSeries(
    SeriesKey key, Distribution response, Distribution service, long pausedMicros, long duringLoad)
    implements SeriesStats {
  static SeriesStats of(SeriesKey key, SeriesStats series) {
    return key.equals(series.key())
        ? series
        : new MergedSeries(
            key, series.response(), series.service(), series.pausedMicros(), series.duringLoad());
  }

  static SeriesStats sum(SeriesStats first, SeriesStats second) {
    return new MergedSeries(
        first.key(),
        first.response().plus(second.response()),
        first.service().plus(second.service()),
        first.pausedMicros() + second.pausedMicros(),
        first.duringLoad() + second.duringLoad());
  }
}
