package io.orcastrike.elasticsearch;

import io.orcastrike.elasticsearch.internal.Datasets;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * The names of the data streams.
 *
 * @param namespace their last part, by which teams and environments are kept apart
 */
record DataStreams(String namespace) {
  /** What Elasticsearch allows in a name. */
  private static final Pattern NAMESPACE = Pattern.compile("[a-z0-9._]{1,100}");

  DataStreams {
    if (!NAMESPACE.matcher(namespace).matches()) {
      throw new IllegalArgumentException(
          "namespace must be 1 to 100 lowercase letters, digits, dots or underscores, was \"%s\""
              .formatted(namespace.toLowerCase(Locale.ROOT)));
    }
  }

  /** A kind of document. */
  enum Dataset {
    /** A series of one drone in an interval. */
    SERIES("metrics", Datasets.SERIES),
    /** All drones together in an interval. */
    SWARM("metrics", Datasets.SWARM),
    /** The health of one drone in an interval. */
    DRONE("metrics", Datasets.DRONE),
    /** A metric of the system under test in an interval. */
    TARGET("metrics", Datasets.TARGET),
    /** The final results of a run or one of its series. */
    SUMMARY("metrics", Datasets.SUMMARY),
    /** An event during a run. */
    EVENT("logs", Datasets.EVENT);

    private final String type;
    private final String label;

    Dataset(String type, String label) {
      this.type = type;
      this.label = label;
    }

    String type() {
      return type;
    }

    /** Returns its name. */
    String label() {
      return label;
    }
  }

  String name(Dataset dataset) {
    return "%s-%s-%s".formatted(dataset.type, dataset.label, namespace);
  }

  List<String> all() {
    return List.of(Dataset.values()).stream().map(this::name).toList();
  }
}
