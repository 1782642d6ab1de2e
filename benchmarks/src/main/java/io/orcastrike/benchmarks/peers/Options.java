package io.orcastrike.benchmarks.peers;

import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * What is to be compared.
 *
 * @param rounds how often everybody is asked; empty: as often as each case says
 * @param warmUp the warm-up of a tool that runs on a JVM, in seconds
 * @param peers the names of those who are asked; empty: all
 * @param cases regular expressions for what the names of cases begin with; empty: all
 */
record Options(
    OptionalInt rounds,
    int seconds,
    int warmUp,
    int users,
    List<String> peers,
    List<String> cases) {
  static final String USAGE =
      """
      benchmarks/peers/run [OPTIONS] [CASE...]

      Cases: highest, constant-1000, constant-5000, stall, start, size, websocket-open, users-random,
      users-fixed, users-shop, users-tls, cost-plain, cost-tls, cost-handshake, cost-h2c, work-KIND, ordinary-users,
      ordinary-names, ordinary-one; all by default. CASE is a regular expression for the start of a name,
      such as users, work-json or 'work-.*100k'.
        --rounds N     ask everybody N times, in turn; by default 1 to 3, as the case needs
        --seconds N    how long each measurement takes, 10 by default, at least 4;
                       a twentieth of it for a kind of work, and twice as long for ordinary
        --warm-up N    the warm-up of JVM tools in seconds, 60 by default; up to a fifteenth
                       of it for each kind of work
        --users N      how many users, 10000 by default
        --peers A,B    those only; names of folders beside the script\
      """;

  /**
   * Reads the arguments of a command line.
   *
   * @throws IllegalArgumentException with the usage, if one is wrong
   */
  static Options of(String... arguments) {
    OptionalInt rounds = OptionalInt.empty();
    int seconds = 10;
    int warmUp = 60;
    int users = 10_000;
    List<String> peers = List.of();
    List<String> cases = new ArrayList<>();
    for (int i = 0; i < arguments.length; i++) {
      switch (arguments[i]) {
        case "--help", "-h" -> throw new IllegalArgumentException(USAGE);
        case "--rounds" -> rounds = OptionalInt.of(number(1, 20, arguments, i++));
        case "--seconds" -> seconds = number(4, 300, arguments, i++);
        case "--warm-up" -> warmUp = number(1, 300, arguments, i++);
        case "--users" -> users = number(1, 20_000, arguments, i++);
        case "--peers" -> peers = List.of(value(arguments, i++).split(",", -1));
        default -> cases.add(named(arguments[i]));
      }
    }
    return new Options(rounds, seconds, warmUp, users, peers, List.copyOf(cases));
  }

  /** Returns the cases that were chosen. */
  List<Question> chosen() {
    Predicate<String> isChosen =
        Pattern.compile("^(" + String.join("|", cases) + ")").asPredicate();
    List<Question> chosen =
        new ArrayList<>(
            List.of(
                new HighestRate(warmUp, seconds),
                new ConstantRate(1_000, warmUp, seconds),
                new ConstantRate(5_000, warmUp, seconds),
                new Stall(),
                new FirstRequest(),
                new InstallSize(),
                new WebSocketCost(users, warmUp, seconds)));
    chosen.addAll(ThinkingUsers.all(users, warmUp, seconds));
    EnumSet.range(Exchange.PLAIN, Exchange.H2C)
        .forEach(one -> chosen.add(new RequestCost(one, warmUp, seconds)));
    chosen.removeIf(one -> !isChosen.test(one.name()));
    Duration warmUpOfKind = Duration.ofSeconds(warmUp).dividedBy(15);
    chosen.addAll(
        KindsOfWork.of(isChosen, warmUpOfKind, Duration.ofSeconds(seconds).dividedBy(20)));
    chosen.addAll(OrdinaryLoad.of(isChosen, warmUp, 2 * seconds));
    if (chosen.isEmpty()) {
      throw wrong("unknown case: " + cases);
    }
    return chosen;
  }

  private static String named(String argument) {
    if (argument.startsWith("-")) {
      throw wrong("unknown option: " + argument);
    }
    return argument;
  }

  private static String value(String[] arguments, int option) {
    if (option + 1 == arguments.length) {
      throw wrong("%s needs a value".formatted(arguments[option]));
    }
    return arguments[option + 1];
  }

  private static int number(int min, int max, String[] arguments, int option) {
    String value = value(arguments, option);
    if (!value.matches("\\d{1,6}")
        || Integer.parseInt(value) < min
        || Integer.parseInt(value) > max) {
      throw wrong("%s must be %s to %s, was %s".formatted(arguments[option], min, max, value));
    }
    return Integer.parseInt(value);
  }

  private static IllegalArgumentException wrong(String why) {
    return new IllegalArgumentException(why + "\n\n" + USAGE);
  }
}
