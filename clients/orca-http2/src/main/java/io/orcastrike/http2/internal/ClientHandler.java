package io.orcastrike.http2.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http2.AbstractHttp2ConnectionHandlerBuilder;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Connection.PropertyKey;
import io.netty.handler.codec.http2.Http2ConnectionAdapter;
import io.netty.handler.codec.http2.Http2ConnectionDecoder;
import io.netty.handler.codec.http2.Http2ConnectionEncoder;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameAdapter;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.handler.codec.http2.Http2Stream;
import io.orcastrike.api.internal.ControlCharacters;
import io.orcastrike.http.internal.wire.Http2Connector;
import io.orcastrike.http.internal.wire.IdleClock;
import io.orcastrike.http.internal.wire.MalformedResponseException;
import io.orcastrike.http2.internal.Inbox.Resend;
import java.io.EOFException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Connects Netty's codec to the exchanges of a connection. Used by its event loop only. */
@SuppressWarnings("FutureReturnValueIgnored") // failures reach onConnectionError and onStreamError
final class ClientHandler extends Http2ConnectionHandler {
  /** Large, so that a slow reader does not hold up the other streams. */
  private static final int CONNECTION_WINDOW = 1 << 30;

  /** More than reports show of an error, since half a secret would not be masked. */
  private static final int MAX_DEBUG_BYTES = 4_096;

  private static final Pattern STATUS = Pattern.compile("[1-9]\\d\\d");

  private final Http2Pool.Lease lease;
  private final Http2Connector connector;
  private final IdleClock idleClock;
  private final PropertyKey key = connection().newKey();

  /** Woken after a read, so that a head and its body cost one wake-up. */
  private final List<StreamState> changed = new ArrayList<>();

  private @Nullable ChannelHandlerContext context;
  private @Nullable IOException failure;
  private long reads;
  private boolean hasSettings;
  private boolean hasAnswered;
  private boolean flushDue;
  private boolean reading;

  private ClientHandler(
      Http2ConnectionDecoder decoder,
      Http2ConnectionEncoder encoder,
      Http2Settings settings,
      Http2Pool.Lease lease,
      Http2Connector connector,
      IdleClock idleClock) {
    super(decoder, encoder, settings, false, false);
    this.lease = lease;
    this.connector = connector;
    this.idleClock = idleClock;
    decoder.frameListener(new Frames());
    connection().addListener(new Streams());
  }

  static ClientHandler create(
      Http2Pool.Lease lease, Http2Connector connector, IdleClock idleClock) {
    class Builder extends AbstractHttp2ConnectionHandlerBuilder<ClientHandler, Builder> {
      ClientHandler create() {
        Http2Settings settings =
            new Http2Settings()
                .pushEnabled(false)
                .initialWindowSize(Http2Connection.STREAM_WINDOW)
                .maxHeaderListSize(connector.settings().maxHeadBytes());
        // The server judges the size of a request's headers, as with HTTP/1.1.
        return server(false)
            .initialSettings(settings)
            .encoderIgnoreMaxHeaderListSize(true)
            .gracefulShutdownTimeoutMillis(0)
            .build();
      }

      @Override
      protected ClientHandler build(
          Http2ConnectionDecoder decoder, Http2ConnectionEncoder encoder, Http2Settings settings) {
        return new ClientHandler(decoder, encoder, settings, lease, connector, idleClock);
      }
    }
    return new Builder().create();
  }

  @Override
  public void handlerAdded(ChannelHandlerContext ctx) throws Exception {
    context = ctx;
    super.handlerAdded(ctx);
    decoder()
        .flowController()
        .incrementWindowSize(connection().connectionStream(), CONNECTION_WINDOW);
  }

  private ChannelHandlerContext context() {
    return Objects.requireNonNull(context);
  }

  void send(
      StreamState state, @Nullable Http2Headers head, byte @Nullable [] piece, boolean isLast) {
    ChannelHandlerContext ctx = context();
    Http2Stream stream = head == null ? state.stream : open(state);
    if (stream == null || state.isClosed()) {
      return;
    }
    if (head != null) {
      encoder().writeHeaders(ctx, stream.id(), head, 0, piece == null, ctx.newPromise());
    }
    if (piece != null) {
      ChannelPromise written = ctx.newPromise();
      written.addListener(_ -> state.exchange.sent(piece.length));
      encoder().writeData(ctx, stream.id(), Unpooled.wrappedBuffer(piece), 0, isLast, written);
    }
    flushSoon();
  }

  /** Opens a stream; null if the connection has changed since the pool lent it. */
  private @Nullable Http2Stream open(StreamState state) {
    if (failure != null || connection().goAwayReceived() || !context().channel().isActive()) {
      lease.retire();
      close(state, reason(), hasSettings ? Resend.MISSED : Resend.NEVER);
      return null;
    }
    int id = connection().local().incrementAndGetNextStreamId();
    if (id < 0) {
      lease.retire(); // out of ids
    }
    try {
      Http2Stream stream = connection().local().createStream(id, false);
      stream.setProperty(key, state);
      state.stream = stream;
      state.readsBefore = reads;
      state.reused = hasAnswered;
      state.idle = connection().numActiveStreams() > 1 ? 0 : idleClock.restUntil(System.nanoTime());
      return stream;
    } catch (Http2Exception e) {
      close(state, new IOException(e.getMessage(), e), Resend.MISSED);
      return null;
    }
  }

  void consumed(StreamState state, int count) {
    try {
      if (!state.isClosed() && decoder().flowController().consumeBytes(state.stream, count)) {
        flushSoon();
      }
    } catch (Http2Exception e) {
      onError(context(), false, e);
    }
  }

  void cancel(StreamState state, boolean timedOut) {
    Http2Stream stream = state.stream;
    if (state.isClosed()) {
      return;
    }
    if (stream != null) {
      if (timedOut && reads == state.readsBefore) {
        lease.retire(); // the server may be gone without a word
      }
      resetStream(context(), stream.id(), Http2Error.CANCEL.code(), context().newPromise());
      stream.close(); // the reset may be stuck behind unsent data
      flushSoon();
    }
    close(state, new IOException("cancelled"), Resend.NEVER);
  }

  /** Sends GOAWAY if the socket takes it, and closes without waiting for open streams. */
  void disconnect() {
    idleClock.stop();
    context().channel().close();
  }

  /** Flushes after the tasks that are queued now, so that their requests share a system call. */
  private void flushSoon() {
    if (!flushDue) {
      flushDue = true;
      context().executor().execute(this::flushNow);
    }
  }

  private void flushNow() {
    flushDue = false;
    flush(context());
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object bytes) throws Exception {
    reads += ((ByteBuf) bytes).isReadable() ? 1 : 0;
    reading = true;
    super.channelRead(ctx, bytes);
  }

  @Override
  public void channelReadComplete(ChannelHandlerContext ctx) throws Exception {
    reading = false;
    for (StreamState state : changed) {
      state.exchange.wake();
    }
    changed.clear();
    super.channelReadComplete(ctx);
  }

  private void changed(StreamState state) {
    if (!reading) {
      state.exchange.wake();
    } else if (changed.isEmpty() || changed.getLast() != state) {
      changed.add(state);
    }
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
    onError(ctx, false, cause);
  }

  @Override
  protected void onConnectionError(
      ChannelHandlerContext ctx,
      boolean outbound,
      Throwable cause,
      @Nullable Http2Exception error) {
    if (failure == null) {
      failure = describe(cause);
    }
    lease.retire();
    super.onConnectionError(ctx, outbound, cause, error);
    ctx.close(); // GOAWAY may be stuck behind unsent data
  }

  @Override
  protected void onStreamError(
      ChannelHandlerContext ctx,
      boolean outbound,
      Throwable cause,
      Http2Exception.StreamException error) {
    StreamState state = state(error.streamId());
    // A write also fails because its stream was closed, whose reason matters more.
    if (state != null && error.error() != Http2Error.STREAM_CLOSED) {
      state.inbox().fail(describe(error), Resend.NEVER);
      changed(state);
    }
    super.onStreamError(ctx, outbound, cause, error);
  }

  private IOException describe(Throwable cause) {
    Http2Exception error = Http2CodecUtil.getEmbeddedHttp2Exception(cause);
    if (error == null || error.getCause() instanceof IOException) {
      Throwable root = error == null ? cause : error.getCause();
      return root instanceof IOException known ? known : new IOException(root);
    }
    if (!hasSettings && reads > 0 && !connector.origin().secure()) {
      return connector.notOffered();
    }
    return new MalformedResponseException(
        "HTTP/2 %s: %s".formatted(error.error(), error.getMessage()));
  }

  private IOException reason() {
    if (failure != null) {
      return failure;
    }
    return new EOFException(
        hasSettings
            ? "connection closed"
            : "connection closed before the server's HTTP/2 settings");
  }

  /** Gives the stream back to the pool. The failure counts only if the response is incomplete. */
  private void close(StreamState state, @Nullable IOException cause, Resend resend) {
    if (cause != null) {
      state.inbox().fail(cause, resend);
    }
    if (state.close()) {
      lease.release();
    }
    changed(state);
  }

  private @Nullable StreamState state(int id) {
    Http2Stream stream = connection().stream(id);
    return stream == null ? null : stream.getProperty(key);
  }

  private static String name(long code) {
    Http2Error error = Http2Error.valueOf(code);
    return error == null ? "error " + code : error.name();
  }

  private static IOException goneAway(long code, ByteBuf debugData) {
    int length = Math.min(debugData.readableBytes(), MAX_DEBUG_BYTES);
    String sent = debugData.toString(debugData.readerIndex(), length, UTF_8);
    String text = ControlCharacters.replace(sent, " ").strip();
    return new EOFException(
        "the server closed the connection (GOAWAY, %s%s)"
            .formatted(name(code), text.isEmpty() ? "" : ": " + text));
  }

  private final class Streams extends Http2ConnectionAdapter {
    private int lastAccepted = Integer.MAX_VALUE;
    private boolean serverFailed;

    @Override
    public void onGoAwayReceived(int lastStreamId, long code, ByteBuf debugData) {
      lastAccepted = lastStreamId;
      idleClock.announcedCloseAt(System.nanoTime());
      lease.retire();
      if (serverFailed) {
        return; // the first error is the cause
      }
      failure = goneAway(code, debugData);
      if (code != Http2Error.NO_ERROR.code()) {
        serverFailed = true;
        context().close(); // as the server must (RFC 9113, section 5.4.1)
      }
    }

    @Override
    public void onStreamClosed(Http2Stream stream) {
      StreamState state = stream.getProperty(key);
      if (state == null) {
        return;
      }
      if (state.inbox().isOver()) {
        close(state, null, Resend.NEVER);
      } else if (stream.id() > lastAccepted) {
        Resend tooLate = serverFailed ? Resend.CUT_OFF : Resend.MISSED;
        close(state, reason(), lastAccepted > 0 ? tooLate : Resend.REFUSED);
      } else {
        boolean isStale =
            state.reused && !serverFailed && !(failure instanceof MalformedResponseException);
        close(state, reason(), isStale ? Resend.IF_IDEMPOTENT : Resend.NEVER);
      }
    }
  }

  private final class Frames extends Http2FrameAdapter {
    @Override
    public void onSettingsRead(ChannelHandlerContext ctx, Http2Settings settings) {
      hasSettings = true;
      lease.allow(connection().local().maxActiveStreams());
    }

    @Override
    public void onHeadersRead(
        ChannelHandlerContext ctx,
        int id,
        Http2Headers headers,
        int dependency,
        short weight,
        boolean exclusive,
        int padding,
        boolean isLast)
        throws Http2Exception {
      StreamState state = state(id);
      if (state == null) {
        return;
      }
      long now = System.nanoTime();
      if (state.inbox().head() == null && isFinal(id, headers.status(), isLast)) {
        hasAnswered = true;
        state.inbox().receiveHead(headers, now);
      }
      if (isLast) {
        end(state, now);
      }
      changed(state);
    }

    /** Frees the stream first, so that the user's next request finds the connection idle. */
    private void end(StreamState state, long now) {
      Http2Stream stream = Objects.requireNonNull(state.stream);
      idleClock.answeredAt(now);
      if (stream.state() == Http2Stream.State.HALF_CLOSED_LOCAL && state.close()) {
        lease.release();
      }
      state.inbox().end(now);
    }

    /** Tells a final response from an interim one. */
    private static boolean isFinal(int id, @Nullable CharSequence status, boolean isLast)
        throws Http2Exception {
      if (status == null
          || !STATUS.matcher(status).matches()
          || (isLast && status.charAt(0) == '1')) {
        throw Http2Exception.streamError(
            id, Http2Error.PROTOCOL_ERROR, "missing or invalid :status");
      }
      return status.charAt(0) != '1';
    }

    @Override
    public int onDataRead(
        ChannelHandlerContext ctx, int id, ByteBuf data, int padding, boolean isLast)
        throws Http2Exception {
      StreamState state = state(id);
      if (state == null) {
        return data.readableBytes() + padding;
      }
      if (state.inbox().head() == null) {
        throw Http2Exception.streamError(id, Http2Error.PROTOCOL_ERROR, "data before the headers");
      }
      state.inbox().receive(data);
      if (isLast) {
        end(state, System.nanoTime());
      }
      changed(state);
      return padding; // the data counts as consumed when the user has read it
    }

    @Override
    public void onRstStreamRead(ChannelHandlerContext ctx, int id, long code) {
      StreamState state = state(id);
      if (state != null && !state.inbox().isOver()) {
        state
            .inbox()
            .fail(
                new IOException("the server reset the stream (%s)".formatted(name(code))),
                code == Http2Error.REFUSED_STREAM.code() ? Resend.REFUSED : Resend.NEVER);
      }
    }
  }
}
