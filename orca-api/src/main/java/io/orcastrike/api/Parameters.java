package io.orcastrike.api;

import static java.util.stream.Collectors.toUnmodifiableSet;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.api.internal.ParameterNames;
import io.orcastrike.api.internal.SecretNames;
import java.time.DateTimeException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The values given to a run by name, such as {@code --param rate=200}. A test asks for each with
 * its type and, where there is one, its default.
 *
 * <p>If no value has exactly the name asked for, case and punctuation are ignored: {@code baseUrl}
 * and {@code base-url} both find {@code BASE_URL}. If that finds several values that differ, the
 * call throws {@link ParameterException}. An empty value is empty text, not a missing value.
 *
 * <p>A value whose name says that it is a secret, such as {@code db.password} or {@code apiKey}, is
 * masked in Orca's output, and so is its default. Unlike a {@link #secret}, it is sent to the
 * drones.
 *
 * <p>Safe for use by many threads.
 */
public final class Parameters {
  private final Map<String, String> values;
  private final Function<String, Optional<String>> secrets;
  private final Map<String, ParameterInfo> asked = new ConcurrentHashMap<>();
  private final Map<String, Secret> secretsByName = new ConcurrentHashMap<>();
  private final AtomicReference<Set<Secret>> revealed = new AtomicReference<>(Set.of());
  private final AtomicReference<Set<String>> secretValues;
  final AtomicBoolean wasSecretPrinted = new AtomicBoolean();

  private Parameters(Map<String, String> values, Function<String, Optional<String>> secrets) {
    this.values = Map.copyOf(values);
    this.secrets = secrets;
    this.secretValues =
        new AtomicReference<>(SecretNames.secrets(values).collect(toUnmodifiableSet()));
  }

  /** Returns parameters with values and no secrets. */
  public static Parameters of(Map<String, String> values) {
    return new Parameters(values, _ -> Optional.empty());
  }

  /** Returns parameters with values, and secrets looked up by name. */
  public static Parameters of(
      Map<String, String> values, Function<String, Optional<String>> secrets) {
    return new Parameters(values, secrets);
  }

  /**
   * Returns a required string parameter.
   *
   * @throws ParameterException if it was not given
   */
  public String text(String name) {
    note(name, ParameterInfo.Type.TEXT, true, null);
    return given(name).orElseThrow(() -> ParameterException.required(name));
  }

  /** Returns a string, or the default if none was given. */
  public String text(String name, String otherwise) {
    note(name, ParameterInfo.Type.TEXT, false, otherwise);
    return given(name).orElse(otherwise);
  }

  /**
   * Returns a number, or the default if none was given.
   *
   * @throws ParameterException if it is not a finite number
   */
  public double number(String name, double otherwise) {
    note(name, ParameterInfo.Type.NUMBER, false, otherwise);
    return parsed(name, otherwise, "a number such as 200 or 0.5", Parameters::finite);
  }

  /**
   * Returns an integer, or the default if none was given.
   *
   * @throws ParameterException if it is not an integer
   */
  public int integer(String name, int otherwise) {
    note(name, ParameterInfo.Type.INTEGER, false, otherwise);
    String type = "an integer no greater than " + Integer.MAX_VALUE;
    return parsed(name, otherwise, type, Integer::valueOf);
  }

  /**
   * Returns a duration, or the default if none was given.
   *
   * @throws ParameterException if it is not a duration
   */
  public Duration duration(String name, Duration otherwise) {
    note(name, ParameterInfo.Type.DURATION, false, otherwise);
    String type = "a duration such as 250ms, 2s, 1.5m, 1h or PT2S";
    return parsed(name, otherwise, type, Formats::parseDuration);
  }

  /**
   * Returns a boolean, or the default if none was given.
   *
   * @throws ParameterException if it is neither {@code true} nor {@code false}
   */
  public boolean flag(String name, boolean otherwise) {
    note(name, ParameterInfo.Type.FLAG, false, otherwise);
    return parsed(name, otherwise, "true or false", Parameters::bool);
  }

  /**
   * Returns a secret. It is looked up where the test runs, in each drone's own environment or file
   * ({@code ORCA_SECRET_<NAME>}, {@code ORCA_SECRET_<NAME>_FILE} or {@code ORCA_SECRETS_FOLDER}),
   * never sent, and from now on masked wherever it would be shown, also in the names of steps,
   * checks and custom metrics.
   *
   * @throws ParameterException if the secret is missing or empty
   */
  public Secret secret(String name) {
    return secretsByName.computeIfAbsent(name, this::lookUp);
  }

  private Secret lookUp(String name) {
    Secret secret =
        secrets
            .apply(name)
            .filter(value -> !value.isEmpty()) // "" cannot be masked
            .map(value -> new Secret(value, wasSecretPrinted))
            .orElseThrow(
                () ->
                    ParameterException.ofMissingSecret(
                        name, "secret \"%s\" is missing or empty".formatted(name)));
    revealed.updateAndGet(before -> with(before, secret));
    return secret;
  }

  private static <T> Set<T> with(Set<T> set, T added) {
    return Stream.concat(set.stream(), Stream.of(added)).collect(toUnmodifiableSet());
  }

  /**
   * Returns every value given, sorted by name and not masked; {@link #secret}s are not among them.
   */
  public Map<String, String> given() {
    return new TreeMap<>(values);
  }

  /** Returns the names asked for so far, sorted; secrets are not among them. */
  @Experimental
  public Set<String> asked() {
    return new TreeSet<>(asked.keySet());
  }

  Set<Secret> revealed() {
    return revealed.get();
  }

  Set<String> secretValues() {
    return secretValues.get();
  }

  List<ParameterInfo> described() {
    return List.copyOf(new TreeMap<>(asked).values());
  }

  /** Keeps the first call for a name, unless a later one requires it. Iterations may ask again. */
  private void note(
      String name, ParameterInfo.Type type, boolean required, @Nullable Object otherwise) {
    ParameterInfo known = asked.get(name);
    if (known == null || (required && !known.required())) {
      Optional<String> text = Optional.ofNullable(otherwise).map(Parameters::format);
      var info = new ParameterInfo(name, type, required, text);
      asked.merge(name, info, (first, later) -> required ? later : first);
      text.filter(value -> SecretNames.isSecret(name, value))
          .ifPresent(value -> secretValues.updateAndGet(before -> with(before, value)));
    }
  }

  private static String format(Object value) {
    return switch (value) {
      case Duration time
          when time.isPositive() && time.equals(Duration.ofMinutes(time.toMinutes())) ->
          time.toMinutesPart() == 0 ? time.toHours() + "h" : time.toMinutes() + "m";
      case Duration time -> Formats.argument(time);
      case Double number -> Formats.exact(number);
      default -> value.toString();
    };
  }

  private Optional<String> given(String name) {
    List<String> spellings = ParameterNames.find(name, values.keySet());
    List<String> found = spellings.stream().map(values::get).distinct().toList();
    if (found.size() > 1) {
      throw new ParameterException(
          "parameter \"%s\" has different values as %s; give only one of them"
              .formatted(name, String.join(" and ", spellings)));
    }
    return found.stream().findFirst();
  }

  private <T> T parsed(String name, T otherwise, String type, Function<String, T> parser) {
    return given(name)
        .map(
            value -> {
              try {
                return parser.apply(value.strip());
              } catch (IllegalArgumentException | DateTimeException | ArithmeticException _) {
                throw new ParameterException(
                    "parameter \"%s\" must be %s, was \"%s\""
                        .formatted(name, type, SecretNames.masked(name, value)));
              }
            })
        .orElse(otherwise);
  }

  private static double finite(String text) {
    double value = Double.parseDouble(text);
    if (!Double.isFinite(value)) {
      throw new IllegalArgumentException(text);
    }
    return value;
  }

  private static boolean bool(String text) {
    return switch (text) {
      case "true" -> true;
      case "false" -> false;
      default -> throw new IllegalArgumentException(text);
    };
  }
}
