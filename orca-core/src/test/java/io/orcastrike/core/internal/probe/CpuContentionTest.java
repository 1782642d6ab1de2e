package io.orcastrike.core.internal.probe;

import static io.orcastrike.core.internal.probe.DumpExamples.HASH;
import static io.orcastrike.core.internal.probe.DumpExamples.RESERVE;
import static io.orcastrike.core.internal.probe.DumpExamples.slowInSecondHalf;
import static io.orcastrike.core.internal.probe.DumpExamples.thread;
import static io.orcastrike.core.internal.probe.DumpExamples.whenSlow;
import static io.orcastrike.result.Finding.Kind.CPU;
import static io.orcastrike.result.Finding.Kind.CPU_CONTENTION;
import static io.orcastrike.result.TargetMetric.Kind.NUMBER;
import static io.orcastrike.result.TargetMetric.Kind.SHARE;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.core.internal.profile.SampledThread;
import io.orcastrike.result.Finding;
import io.orcastrike.result.TargetMetric;
import java.util.List;
import java.util.Map;
import java.util.function.IntToDoubleFunction;
import org.junit.jupiter.api.Test;

/** Findings about a target that shares its machine with other processes. */
class CpuContentionTest {
  private final TargetModel target = slowInSecondHalf();

  /** The machine has two processors, and is full whenever the others take more than a third. */
  private static List<Finding.Kind> besideOthers(
      TargetModel model, IntToDoubleFunction others, SampledThread thread, int threads) {
    TargetMetric share = new TargetMetric("jvm", "", SHARE, "");
    TargetMetric number = new TargetMetric("jvm", "", NUMBER, "");
    IntToDoubleFunction machine = s -> others.applyAsDouble(s) > 0.33 ? 1 : 0.4;
    return model
        .dumps(whenSlow(Map.of(thread, threads)), 0)
        .series(share.withCause(CPU_CONTENTION), "others", others)
        .series(share.withCause(CPU), "machine", machine)
        .series(number.withCause(CPU), "used", s -> 2 * (1 - others.applyAsDouble(s)))
        .findings(true)
        .stream()
        .map(Finding::kind)
        .toList();
  }

  @Test
  void namesOtherProcessesFirstIfTheyTookTheProcessor() {
    assertThat(besideOthers(target, s -> s < 15 ? 0.1 : 0.8, HASH, 200))
        .containsExactly(CPU_CONTENTION);
    assertThat(besideOthers(new TargetModel(start -> 2.5), s -> 0.8, HASH, 200))
        .containsExactly(CPU_CONTENTION);
  }

  @Test
  void namesOtherProcessesIfMoreThreadsGotNoMoreOfFullMachine() {
    assertThat(besideOthers(target, s -> 0.8, HASH, 200)).containsExactly(CPU_CONTENTION);
  }

  @Test
  void namesOtherProcessesOnlyIfTheyTookClearlyMoreThanTheTarget() {
    assertThat(besideOthers(new TargetModel(start -> 2.5), s -> 0.65, HASH, 200))
        .containsExactly(CPU_CONTENTION, CPU);
    assertThat(besideOthers(new TargetModel(start -> 2.5), s -> 0.55, HASH, 200))
        .containsExactly(CPU);
  }

  @Test
  void namesOtherProcessesLastIfTheRequestsWaitedForSomethingElse() {
    assertThat(besideOthers(target, s -> s < 15 ? 0.1 : 0.8, RESERVE, 200))
        .containsExactly(Finding.Kind.NETWORK_IO, CPU_CONTENTION);
  }

  @Test
  void doesNotBlameMachineThatIsBusyAnyway() {
    assertThat(besideOthers(target, s -> s < 15 ? 0.9 : 0.7, HASH, 200)).containsExactly(CPU);
    assertThat(besideOthers(new TargetModel(start -> 2.5), s -> 0.8, RESERVE, 200))
        .containsExactly(Finding.Kind.NETWORK_IO);
  }

  @Test
  void doesNotBlameMethodInWhichThreadsWaitedForProcessor() {
    assertThat(besideOthers(target, s -> s < 15 ? 0.95 : 0.8, HASH, 200)).isEmpty();
  }

  @Test
  void doesNotBlameBusyMachineForRequestsThatDoNotRun() {
    assertThat(besideOthers(new TargetModel(start -> 2.5), s -> s == 0 ? 0.1 : 0.9, HASH, 1))
        .isEmpty();
  }

  @Test
  void doesNotBlameOtherProcessesIfTheTargetFilledTheMachine() {
    assertThat(besideOthers(target, s -> s < 15 ? 0.1 : 0.4, HASH, 200)).containsExactly(CPU);
  }
}
