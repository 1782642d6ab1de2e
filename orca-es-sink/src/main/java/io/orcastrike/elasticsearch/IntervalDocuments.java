package io.orcastrike.elasticsearch;

import io.orcastrike.elasticsearch.DataStreams.Dataset;
import io.orcastrike.elasticsearch.internal.Fields;
import io.orcastrike.result.DroneInterval;
import io.orcastrike.result.Interval;
import io.orcastrike.result.IterationTotals;
import io.orcastrike.result.RecordedInterval;
import io.orcastrike.result.SwarmInterval;
import java.util.List;

/** Creates the documents of intervals. */
record IntervalDocuments(RunDocuments run) {

  List<Document> of(RecordedInterval interval) {
    return switch (interval) {
      case DroneInterval drone -> of(drone);
      case SwarmInterval swarm -> List.of(of(swarm));
    };
  }

  private List<Document> of(DroneInterval drone) {
    DocumentBuilder common = putAgent(begin(Dataset.SERIES, drone), drone);
    List<Object> identity = List.of(drone.process(), drone.number(), drone.part());
    List<Document> documents =
        new SeriesDocuments(run, Dataset.SERIES, common, identity)
            .of(drone.measured(), drone.warmUp());
    if (drone.isLastPart()) {
      documents.add(health(drone));
    }
    return documents;
  }

  private Document health(DroneInterval drone) {
    DocumentBuilder body = putAgent(begin(Dataset.DRONE, drone), drone);
    DroneInterval.DroneStats generator = drone.stats();
    generator
        .health()
        .ifPresent(
            health ->
                body.put(Fields.CPU_SHARE, health.cpuShare())
                    .put(Fields.GC_SHARE, health.gcShare())
                    .put(Fields.HEAP_MB, health.heapMegabytes()));
    body.put(Fields.USERS, generator.users())
        .putFigures(Fields.DRONE_LAG, generator.lagMicros())
        .putFigures(Fields.DRONE_WAKE_UP_LAG, generator.wakeUpLagMicros());
    IterationTotals totals = drone.iterationTotals();
    body.put(Fields.ITERATIONS_PLANNED, totals.planned())
        .put(Fields.ITERATIONS_STARTED, totals.started())
        .put(Fields.ITERATIONS_SUCCEEDED, totals.succeeded())
        .put(Fields.ITERATIONS_FAILED, totals.failed())
        .put(Fields.ITERATIONS_DROPPED, totals.dropped().total());
    return run.end(Dataset.DRONE, body, drone.process(), drone.number());
  }

  private Document of(SwarmInterval swarm) {
    Interval interval = swarm.interval();
    double seconds = Math.max(1, interval.seconds());
    DocumentBuilder body =
        begin(Dataset.SWARM, swarm)
            .put(Fields.RATE_TARGET, interval.dueIterations() / seconds)
            .put(Fields.RATE_ACHIEVED, interval.startedIterations() / seconds)
            .put(
                Fields.RATE_REQUESTS,
                (interval.succeededRequests() + interval.failedRequests()) / seconds)
            .put(Fields.RATE_ERRORS, interval.failedRequests() / seconds)
            .put(Fields.REQUESTS_SUCCEEDED, interval.succeededRequests())
            .put(Fields.REQUESTS_FAILED, interval.failedRequests())
            .putFigures(Fields.REQUESTS_TIME, interval.requestTimesMicros())
            .put(Fields.USERS, interval.users())
            .put(Fields.ITERATIONS_PLANNED, interval.dueIterations())
            .put(Fields.ITERATIONS_STARTED, interval.startedIterations())
            .put(Fields.ITERATIONS_SUCCEEDED, interval.succeededIterations())
            .put(Fields.ITERATIONS_FAILED, interval.failedIterations())
            .put(Fields.ITERATIONS_DROPPED, interval.droppedIterations())
            .put(Fields.DRONES_TEAM, swarm.team())
            .put(Fields.DRONES_LOST, swarm.lost())
            .putFigures(Fields.ITERATIONS_TIME, interval.iterationTimesMicros());
    return run.end(Dataset.SWARM, body, interval.fromSecond());
  }

  private DocumentBuilder begin(Dataset dataset, RecordedInterval interval) {
    long millis = 1_000L * (interval.toSecond() - interval.fromSecond());
    return run.begin(dataset, interval.toSecond()).put(Fields.INTERVAL_MS, millis);
  }

  private static DocumentBuilder putAgent(DocumentBuilder body, DroneInterval drone) {
    return body.put(Fields.AGENT_ID, drone.process()).put(Fields.AGENT_NAME, drone.name());
  }
}
