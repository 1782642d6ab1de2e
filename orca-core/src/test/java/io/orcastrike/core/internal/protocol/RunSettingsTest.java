package io.orcastrike.core.internal.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.result.Launch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RunSettingsTest {
  @Test
  void masksAPasswordInQuotesThatDoNotEndAWord() {
    assertThat(masked("run \"db=x://ann:pw@db\";")).isEqualTo("run \"db=x://***@db\";");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "run 'db=x://SECRET@db' --by a@b",
        "run \"db=x://SECRET@db\" --by a@b",
        "run \"a b\" \"db=x://db?password=SECRET\" --note \"c d\"",
        "run -Ddb=\"x://db?password=SECRET\" --seed 1",
        "run -Ddb='x://SECRET@db'",
        "run --param 'password=SECRET' --param rate=5"
      })
  void masksAQuotedPasswordAndKeepsTheRest(String command) {
    assertThat(masked(command.replace("SECRET", "ann:it's open")))
        .isEqualTo(command.replace("SECRET", "***"));
  }

  private static String masked(String command) {
    RunSettings any = ((JournalEntry.RunStarted) Messages.entries().getFirst()).settings();
    Launch launch = any.launch().map(_ -> command);
    Launch masked = RunSettingsBuilder.builder(any).launch(launch).build().masked().launch();
    assertThat(masked.runWithoutBaseline()).isEqualTo(masked.run());
    return masked.run();
  }
}
