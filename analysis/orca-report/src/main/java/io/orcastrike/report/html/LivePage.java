package io.orcastrike.report.html;

import io.orcastrike.api.Experimental;
import io.orcastrike.result.Progress;
import io.orcastrike.result.RunInfo;
import io.orcastrike.result.RunReport;
import io.orcastrike.spi.ResultSink;
import java.io.IOException;

/**
 * Shows a run live in a browser on this machine. Anyone with the page's address can steer the run.
 * When the run ends, the page becomes its report and the server stops.
 *
 * <p>Safe for use by many threads.
 */
@Experimental
public final class LivePage implements ResultSink {
  private final LiveState state = new LiveState(LiveState.SHARE_OF_A_PROCESSOR);
  private final LiveServer server;

  private LivePage(int port, Steering steering) throws IOException {
    server = new LiveServer(port, state, steering);
  }

  /**
   * Executes steering commands. Called concurrently on the threads of the page's server.
   *
   * <p>Safe for use by many threads.
   */
  @Experimental
  public interface Steering {
    /**
     * Steers the run.
     *
     * @param command {@code rate 1.5}, {@code stop} or {@code abort}; any other input must be
     *     rejected
     */
    Answer steer(String command) throws InterruptedException;
  }

  /**
   * The response to a command.
   *
   * <p>Immutable.
   *
   * @param accepted whether the run accepted it
   * @param text when it takes effect, or why not, in plain words
   */
  @Experimental
  public record Answer(boolean accepted, String text) {}

  /**
   * Opens the page.
   *
   * @param port the local port, or 0 for any free port
   * @throws IOException if the port is not free
   */
  public static LivePage open(int port, Steering steering) throws IOException {
    return new LivePage(port, steering);
  }

  /** Returns the URL of the page, including the token for viewing and steering. */
  public String address() {
    return server.address();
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
  public void ended(RunReport report) {
    state.ended(report);
  }

  @Override
  public void close() throws InterruptedException {
    server.close();
  }
}
