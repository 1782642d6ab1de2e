package io.orcastrike.http2.internal;

import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.io.IOException;
import java.nio.channels.SocketChannel;

/**
 * A channel that is still read after a write has failed. A server's reason for closing, such as a
 * TLS alert or GOAWAY, would otherwise be lost to "Broken pipe". Reading then finds the end of the
 * connection.
 */
final class ReadToEndChannel extends NioSocketChannel {
  ReadToEndChannel(SocketChannel socket) {
    super(socket);
  }

  @Override
  protected void doWrite(ChannelOutboundBuffer unsent) throws Exception {
    try {
      super.doWrite(unsent);
    } catch (IOException _) {
      while (!unsent.isEmpty()) {
        unsent.remove();
      }
    }
  }
}
