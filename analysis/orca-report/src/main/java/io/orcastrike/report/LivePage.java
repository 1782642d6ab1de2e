package io.orcastrike.report;

import io.orcastrike.api.Experimental;
import io.orcastrike.report.compare.Conclusion;
import io.orcastrike.report.internal.html.LiveServer;
import io.orcastrike.report.internal.html.LiveState;
import io.orcastrike.result.Progress;
import io.orcastrike.result.RunInfo;
import io.orcastrike.result.RunOutcome;
import io.orcastrike.spi.ResultSink;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Shows a run live in a browser on this machine. Anyone with the page's address can stop the run.
 * When the run ends, the page becomes its report, and the server stops.
 *
 * <p>Safe for use by many threads.
 */
@Experimental
public final class LivePage implements ResultSink {
  private final LiveState state = new LiveState(LiveState.SHARE_OF_A_PROCESSOR);
  private final LiveServer server;
  private volatile Optional<ResultFiles> files = Optional.empty();

  private LivePage(int port) throws IOException {
    server = new LiveServer(port, state);
  }

  /**
   * Opens the page.
   *
   * @param port the local port, or 0 for any free port
   * @throws IOException if the port is not free
   */
  public static LivePage open(int port) throws IOException {
    return new LivePage(port);
  }

  /** Returns the URL of the page, including the token that gives access to it. */
  public String address() {
    return server.address();
  }

  /**
   * Connects the page's buttons to a run, as in {@code attach(run::stop, run::abort)}. Until then
   * they are refused. Both actions are given a reason that names the live page, and may be called
   * concurrently on the threads of its server.
   */
  public void attach(Consumer<String> stop, Consumer<String> abort) {
    server.attach(stop, abort);
  }

  /**
   * Makes the finished page say where the run's store has saved the report, and show the store's
   * comparison with a baseline or an old build.
   */
  public void savedBy(ResultFiles store) {
    files = Optional.of(store);
  }

  @Override
  public String name() {
    return "live page";
  }

  @Override
  public boolean keepsRunState() {
    return true;
  }

  @Override
  public void started(RunInfo info) {
    state.started(info);
  }

  @Override
  public void progressed(Progress progress) {
    state.progressed(progress);
  }

  @Override
  public void concluded(RunOutcome outcome) {
    state.ended(
        outcome,
        files.flatMap(store -> store.conclusionOf(outcome.report())).flatMap(Conclusion::baseline),
        files.map(ResultFiles::written).orElse(List.of()));
  }

  @Override
  public void close() throws InterruptedException {

    server.close();
  }
}
