package io.orcastrike.cli;

import io.orcastrike.cli.option.Configuration;
import io.orcastrike.result.internal.Setting;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/** Groups the commands and options in the help by task. What no group names comes first. */
final class HelpGroups {
  private static final List<Group> COMMANDS =
      List.of(
          new Group("Write and run a test", ""),
          new Group("Work with results", "report compare sink grafana es kibana"),
          new Group(
              "Run a test on several machines", "kubernetes lead drone drones doctor keys acl"),
          new Group("Set up your shell", "completion"));

  /** Options are named by their {@linkplain Configuration#key keys}. */
  private static final List<Group> OPTIONS =
      List.of(
          new Group("Main options", ""),
          new Group(
              "Find out why the target is slow",
              "jvm database metrics jvm-packages jvm-no-sampling jvm-require-tls metrics-series"
                  + " metrics-certificates"),
          new Group("Tune the search", "precision hold settle trials repeats"),
          new Group(
              "Compare runs",
              "against baseline baseline-read-only baseline-accept baseline-ignore min-change"
                  + " min-difference"),
          new Group(
              "Adjust or debug a run",
              adjustments() + " seed max-lag http-log request-log check-from iteration"),
          new Group(
              "Limit what a drone runs", "target max-rate max-users drone-max-duration trust"),
          new Group("Run a drone as a service", "runs run-within finish-within alive"),
          new Group(
              "Choose and connect drones",
              "max-drones quorum-within prepare-within swarm-size on-loss sign-with namespace"
                  + " trust-certificates"),
          new Group("Label and print the result", "tag note trace-url json quiet fetch-within"),
          new Group(
              "Send results elsewhere",
              "live-port prometheus otlp sink sink-required es-namespace es-certificates"),
          new Group(
              "Get the test and its libraries",
              "repository settings local-repository offline snapshots sources"),
          new Group("General", "config show-config plugins verbose help version"));

  private record Group(String heading, String names) {}

  private HelpGroups() {}

  /** The scale is a main option. */
  private static String adjustments() {
    return Setting.ALL.stream()
        .filter(it -> !it.equals(Setting.SCALE))
        .map(Setting::key)
        .sorted()
        .collect(Collectors.joining(" "));
  }

  /** Applies to the root command and to the commands that it has now. */
  static void install(CommandLine root) {
    root.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_OPTION_LIST, HelpGroups::options);
    root.setHelpSectionMap(root.getHelpSectionMap());
    root.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, HelpGroups::commands);
  }

  private static String commands(Help help) {
    return text(COMMANDS, help.subcommands(), help::commandList);
  }

  private static String options(Help help) {
    Map<String, OptionSpec> byKey = new LinkedHashMap<>();
    help.commandSpec().options().forEach(option -> byKey.put(Configuration.key(option), option));
    byKey.values().removeIf(OptionSpec::hidden);
    return text(
        OPTIONS,
        byKey,
        group ->
            help.optionListExcludingGroups(
                List.copyOf(group.values()),
                help.createDefaultLayout(),
                null,
                help.parameterLabelRenderer()));
  }

  private static <T> String text(
      List<Group> groups, Map<String, T> byName, Function<Map<String, T>, String> list) {
    Map<String, T> rest = new LinkedHashMap<>(byName);
    String text = "";
    for (Group group : groups.reversed()) {
      Map<String, T> members = group.names().isEmpty() ? rest : new LinkedHashMap<>();
      for (String name : group.names().split(" ", -1)) {
        Optional.ofNullable(rest.remove(name)).ifPresent(member -> members.put(name, member));
      }
      if (!members.isEmpty()) {
        text = "%n%s:%n%s%s".formatted(group.heading(), list.apply(members), text);
      }
    }
    return text;
  }
}
