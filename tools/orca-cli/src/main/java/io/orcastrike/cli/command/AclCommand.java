package io.orcastrike.cli.command;

import io.orcastrike.cli.process.CliException;
import io.orcastrike.cli.terminal.Console;
import io.orcastrike.core.config.Swarm;
import io.orcastrike.redis.RedisAcl;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code orca acl}. */
@Command(
    name = "acl",
    header = "Prints a least-privilege Redis ACL rule for a leader or a drone.",
    customSynopsis = {
      "",
      "  ORCA_REDIS_PASSWORD=… orca acl --role leader       for an ACL file of Redis 7 or newer",
      "  ORCA_REDIS_PASSWORD=… orca acl --role drone --namespace shop --user shop-drone",
      "",
      "orca acl [OPTIONS]",
    },
    footer = {"", "The rule contains only the SHA-256 hash of the password."})
public final class AclCommand implements Callable<Integer> {
  /** A side of the protocol. */
  enum Role {
    leader,
    drone;

    RedisAcl.Role onRedis() {
      return this == leader ? RedisAcl.Role.LEADER : RedisAcl.Role.DRONE;
    }
  }

  private final Console console;

  @Option(
      names = "--role",
      required = true,
      paramLabel = "ROLE",
      description = "One of: ${COMPLETION-CANDIDATES}.")
  private Role role = Role.drone;

  @Option(
      names = "--user",
      paramLabel = "NAME",
      description = "Redis user name; orca-leader or orca-drone by default.")
  private String user = "";

  @Option(
      names = "--namespace",
      paramLabel = "NAME",
      description = "Separates swarms that share a server; \"default\" by default.")
  private String namespace = Swarm.DEFAULT_NAMESPACE;

  @Option(
      names = "--redis-6",
      description = "Print a rule for Redis 6.2, which cannot restrict channels by role.")
  private boolean redis6;

  public AclCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws CliException {
    String name = user.isEmpty() ? "orca-" + role : user;
    String password = console.environment().getOrDefault("ORCA_REDIS_PASSWORD", "");
    if (password.isEmpty()) {
      throw CliException.of(
          "ORCA_REDIS_PASSWORD is not set",
          "the environment",
          "the password is read only from the environment, because command lines are visible to"
              + " other users",
          "read -rs ORCA_REDIS_PASSWORD && export ORCA_REDIS_PASSWORD");
    }
    RedisAcl.Role asked = role.onRedis();
    try {
      console.print(
          (redis6
                  ? RedisAcl.ruleForRedis6(namespace, name, password)
                  : RedisAcl.rule(asked, namespace, name, password))
              + System.lineSeparator());
      return 0;
    } catch (IllegalArgumentException e) {
      throw CliException.of(
          String.valueOf(e.getMessage()), "the options", "an invalid character", "orca acl --help");
    }
  }
}
