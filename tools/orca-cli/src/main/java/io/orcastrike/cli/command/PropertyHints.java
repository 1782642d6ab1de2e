package io.orcastrike.cli.command;

import io.orcastrike.api.internal.ParameterNames;
import io.orcastrike.cli.terminal.Console;
import java.util.Set;

/**
 * Points out a Maven property such as {@code -Dtarget} that was probably meant as a parameter. The
 * Maven plugin does not know the test's parameters, so it lists such properties in a variable.
 */
record PropertyHints(Console console) {
  /** Prints a hint for each property that is named like a parameter that the test has asked for. */
  void print(Set<String> asked) {
    String properties = console.environment().getOrDefault("ORCA_LAUNCH_PROPERTIES", "");
    for (String property : properties.lines().toList()) {
      for (String name : ParameterNames.find(property, asked)) {
        console
            .screen()
            .line(
                "hint: -D%s does not set the test's parameter; use -Dorca.param.%s"
                    .formatted(property, name));
      }
    }
  }
}
