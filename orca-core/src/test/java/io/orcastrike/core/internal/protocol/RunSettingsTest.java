package io.orcastrike.core.internal.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RunSettingsTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "run 'db=x://SECRET@db' --by a@b",
        "run \"db=x://SECRET@db\" --by a@b",
        "run \"a b\" \"db=x://db?password=SECRET\" --note \"c d\"",
        "run -Ddb=\"x://db?password=SECRET\" --seed 1",
        "run -Ddb='x://SECRET@db'"
      })
  void masksAQuotedPasswordAndKeepsTheRest(String command) {
    RunSettings any = ((JournalEntry.RunStarted) Messages.entries().getFirst()).settings();
    RunSettings settings =
        RunSettingsBuilder.builder(any).command(command.replace("SECRET", "ann:it's open")).build();

    assertThat(settings.masked().command()).isEqualTo(command.replace("SECRET", "***"));
  }
}
