package io.orcastrike.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;

/** A cleartext server that sends the frames of a script, as RFC 9113 lays them out. */
final class FrameServer implements AutoCloseable {
  static final int DATA = 0;
  static final int HEADERS = 1;
  static final int RST_STREAM = 3;
  static final int SETTINGS = 4;
  static final int PING = 6;
  static final int GOAWAY = 7;
  static final int WINDOW_UPDATE = 8;
  static final int CONTINUATION = 9;
  static final int END_STREAM = 1;
  static final int END_HEADERS = 4;
  static final int MAX_FRAME = 16_384;
  static final int INTERNAL_ERROR = 2;
  static final int REFUSED_STREAM = 7;
  static final int ENHANCE_YOUR_CALM = 11;

  final AtomicInteger connections = new AtomicInteger();

  /** Has a permit for each connection that has ended. */
  final Semaphore ended = new Semaphore(0);

  private final ServerSocket server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

  /** What to do on a connection. Afterwards it is read until the client closes it. */
  interface Script {
    void run(Peer peer) throws Exception;
  }

  record Frame(int type, int flags, int stream, byte[] payload) {
    int number() {
      return ByteBuffer.wrap(payload).getInt();
    }
  }

  record Request(int stream, String body) {}

  FrameServer(Script script) throws IOException {
    this(100, script);
  }

  FrameServer(int maxStreams, Script script) throws IOException {
    threads.submit(
        () -> {
          while (true) {
            Peer peer = new Peer(server.accept(), connections.getAndIncrement());
            threads.submit(() -> serve(peer, maxStreams, script));
          }
        });
  }

  private Void serve(Peer peer, int maxStreams, Script script) throws Exception {
    try (peer.socket) {
      peer.socket.setTcpNoDelay(true);
      peer.exchangeSettings(maxStreams);
      script.run(peer);
      while (true) {
        peer.next();
      }
    } finally {
      ended.release();
    }
  }

  String url() {
    return "http://127.0.0.1:" + server.getLocalPort();
  }

  HttpBuilder client() {
    return Http.to(url()).http2();
  }

  @Override
  public void close() throws IOException {
    server.close();
    threads.shutdownNow();
    threads.close();
  }

  /** One connection. */
  static final class Peer {
    final Socket socket;

    /** Counts from 0. */
    final int number;

    private final DataInputStream in;

    /** The frames of later streams that arrived within a request. */
    private final Deque<Frame> postponed = new ArrayDeque<>();

    Peer(Socket socket, int number) throws IOException {
      this.socket = socket;
      this.number = number;
      this.in = new DataInputStream(socket.getInputStream());
    }

    void exchangeSettings(int maxStreams) throws IOException {
      in.skipNBytes("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".length());
      send(SETTINGS, 0, 0, ByteBuffer.allocate(6).putShort((short) 3).putInt(maxStreams).array());
      next(SETTINGS);
      send(SETTINGS, 1, 0, new byte[0]);
    }

    Frame next() throws IOException {
      return postponed.isEmpty() ? read() : postponed.removeFirst();
    }

    private Frame read() throws IOException {
      int lengthAndType = in.readInt();
      return new Frame(
          lengthAndType & 0xff,
          in.readUnsignedByte(),
          in.readInt(),
          in.readNBytes(lengthAndType >>> 8));
    }

    Frame next(int type) throws IOException {
      Frame frame = next();
      while (frame.type() != type) {
        frame = next();
      }
      return frame;
    }

    /** Reads a whole request, whose body must fit the initial window. */
    Request request() throws IOException {
      Frame head = next(HEADERS);
      StringBuilder body = new StringBuilder();
      Deque<Frame> others = new ArrayDeque<>();
      boolean isComplete = (head.flags() & END_STREAM) != 0;
      while (!isComplete) {
        Frame frame = next();
        if (frame.type() == DATA && frame.stream() == head.stream()) {
          body.append(new String(frame.payload(), ISO_8859_1));
          isComplete = (frame.flags() & END_STREAM) != 0;
        } else if (frame.stream() > head.stream()) {
          others.add(frame);
        }
      }
      others.reversed().forEach(postponed::addFirst);
      return new Request(head.stream(), body.toString());
    }

    void send(int type, int flags, int stream, byte[] payload) throws IOException {
      ByteBuffer frame = ByteBuffer.allocate(9 + payload.length);
      frame.putInt(payload.length << 8 | type).put((byte) flags).putInt(stream).put(payload);
      socket.getOutputStream().write(frame.array());
    }

    /** Sends names, each followed by its value. */
    void headers(int stream, int flags, String... fields) throws IOException {
      send(HEADERS, END_HEADERS | flags, stream, block(fields));
    }

    /** Encodes literal fields of at most 126 bytes (RFC 7541, section 6.2.2). */
    static byte[] block(String... fields) {
      ByteArrayOutputStream block = new ByteArrayOutputStream();
      for (int i = 0; i < fields.length; i++) {
        if (i % 2 == 0) {
          block.write(0);
        }
        block.write(fields[i].length());
        block.writeBytes(fields[i].getBytes(ISO_8859_1));
      }
      return block.toByteArray();
    }

    void data(int stream, int flags, String text) throws IOException {
      send(DATA, flags, stream, text.getBytes(ISO_8859_1));
    }

    void answer(int stream, String text) throws IOException {
      headers(stream, 0, ":status", "200");
      data(stream, END_STREAM, text);
    }

    void reset(int stream, int code) throws IOException {
      send(RST_STREAM, 0, stream, ByteBuffer.allocate(4).putInt(code).array());
    }

    void goAway(int lastStream) throws IOException {
      goAway(lastStream, 0, "");
    }

    void goAway(int lastStream, int code, String text) throws IOException {
      ByteBuffer payload = ByteBuffer.allocate(8 + text.length()).putInt(lastStream).putInt(code);
      send(GOAWAY, 0, 0, payload.put(text.getBytes(ISO_8859_1)).array());
    }

    /** Returns when the client has processed all that was sent. */
    void ping() throws IOException {
      send(PING, 0, 0, new byte[8]);
      next(PING);
    }
  }
}
