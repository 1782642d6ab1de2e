import org.apache.activemq.artemis.core.config.impl.ConfigurationImpl;
import org.apache.activemq.artemis.core.server.ActiveMQServer;
import org.apache.activemq.artemis.core.server.embedded.EmbeddedActiveMQ;
import org.apache.activemq.artemis.core.settings.impl.AddressSettings;

/** Artemis on the given port. Prints its totals for each byte of input, and exits when it ends. */
public final class ArtemisBroker {
  public static void main(String[] args) throws Exception {
    String acceptor = "tcp://127.0.0.1:" + args[0] + "?protocols=STOMP;anycastPrefix=/queue/";
    var configuration =
        new ConfigurationImpl()
            .setPersistenceEnabled(false)
            .setSecurityEnabled(false)
            .setJMXManagementEnabled(false)
            .setMaxDiskUsage(-1)
            .addAddressSetting("#", new AddressSettings().setAutoDeleteQueues(false))
            .addAcceptorConfiguration("stomp", acceptor);
    ActiveMQServer server =
        new EmbeddedActiveMQ().setConfiguration(configuration).start().getActiveMQServer();
    while (System.in.read() >= 0) {
      System.out.println(server.getTotalConnectionCount());
      System.out.println(server.getTotalMessagesAdded());
      System.out.println(server.getTotalMessagesAcknowledged());
    }
    System.exit(0);
  }
}
