package io.orcastrike.report.internal.table;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.result.CostResult;
import io.orcastrike.result.internal.CostResultData;
import java.util.List;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Test;

class CostTablesTest {
  @Test
  void hidesCostsThatAreUnknownOrCoverLessThanHalfOfTheRun() {
    CostResult known = new CostResultData("orders", 2, 0.1, 0.5, List.of());
    CostResult partial = new CostResultData("mails", 2, 0.1, 0.49, List.of());
    CostResult unknown =
        new CostResultData("refunds", OptionalDouble.empty(), OptionalDouble.empty(), 0, List.of());

    assertThat(CostTables.of(List.of(unknown, known, partial)).rows()).containsExactly(known);
  }
}
