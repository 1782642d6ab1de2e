package io.orcastrike.probes.internal.jfr;

import io.orcastrike.probes.internal.replica.Replicas;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.Optional;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import javax.rmi.ssl.SslRMIClientSocketFactory;

/**
 * The machine of a JMX port.
 *
 * @param name as the user gave it, which is what a certificate must have
 * @param replica the one to connect to, among the addresses of that name
 */
record JmxHost(String name, Optional<InetAddress> replica) {
  JmxHost(String name) {
    this(name, Optional.empty());
  }

  /** Returns the replica's address, or else the name. */
  String shown() {
    return replica.map(Replicas::literal).orElse(name);
  }

  @SuppressWarnings("AddressSelection") // as in RMI
  Socket connect(int port, boolean usesTls) throws IOException {
    if (replica.isEmpty()) {
      return usesTls
          ? new SslRMIClientSocketFactory().createSocket(name, port)
          : new Socket(name, port);
    }
    Socket plain = new Socket(replica.get(), port);
    if (!usesTls) {
      return plain;
    }
    var factory = (SSLSocketFactory) SSLSocketFactory.getDefault();
    var socket = (SSLSocket) factory.createSocket(plain, name, port, true);
    SSLParameters parameters = socket.getSSLParameters();
    parameters.setEndpointIdentificationAlgorithm("HTTPS");
    socket.setSSLParameters(parameters);
    return socket;
  }
}
