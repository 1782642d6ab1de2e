import com.marcnuri.helm.Helm;
import com.marcnuri.helm.UpgradeCommand;
import java.nio.file.Path;

/** What {@code helm upgrade --install} does, where helm is not there: distribution/kubernetes/try says how. */
final class InstallChart {
  private InstallChart() {}

  /** Takes the namespace, the release, the chart, and values such as {@code drones.count=2}. */
  public static void main(String[] arguments) {
    UpgradeCommand command =
        new Helm(Path.of(arguments[2]))
            .upgrade()
            .install()
            .withKubeConfig(Path.of(System.getenv("KUBECONFIG")))
            .withNamespace(arguments[0])
            .withName(arguments[1]);
    for (int i = 3; i < arguments.length; i++) {
      String[] value = arguments[i].split("=", 2);
      command.set(value[0], value[1]);
    }
    command.call();
  }
}
