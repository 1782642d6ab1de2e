package io.orcastrike.importer;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;

/** Repeats the replays with a text that no constant of a class file can hold. */
@Tag("machine")
class LongTextReplayTest extends HostileReplayTest {
  LongTextReplayTest() throws IOException {}

  @Override
  List<String> texts() {
    return List.of(HostileTexts.tooLongForConstant());
  }
}
