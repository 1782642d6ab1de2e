package io.orcastrike.core.internal.drone;

import io.orcastrike.core.config.DroneLimits;
import io.orcastrike.core.internal.load.SetUpRows;
import io.orcastrike.core.internal.protocol.ProtocolTiming;
import io.orcastrike.core.loader.LibraryResolver;
import io.orcastrike.spi.Clock;
import io.orcastrike.spi.TestLoader;
import io.orcastrike.spi.Transport;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The settings of a drone.
 *
 * @param name the display name
 * @param namespace of the channels
 * @param secrets where the test's secrets come from, by name
 * @param warmUp warms the engine; drones of one process share it
 * @param requestLog the folder for files with every request; empty if it writes none
 * @param inline fetches the libraries of tests that leaders send; empty if it runs no such tests
 * @param localRows the rows from {@code setUp}, for a run's own drones; empty if leaders send them
 * @param limits of the runs it takes part in
 * @param maxRuns the number of runs after which it exits; 0 for no limit
 */
@RecordBuilder
public record DroneSettings(
    String name,
    String namespace,
    Transport transport,
    TestLoader loader,
    Clock clock,
    ProtocolTiming timing,
    Function<String, Optional<String>> secrets,
    DroneWarmUp warmUp,
    Optional<Path> requestLog,
    Optional<LibraryResolver> inline,
    Optional<Supplier<SetUpRows>> localRows,
    DroneLimits limits,
    int maxRuns) {}
