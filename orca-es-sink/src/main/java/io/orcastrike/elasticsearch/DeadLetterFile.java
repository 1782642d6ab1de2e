package io.orcastrike.elasticsearch;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes permanently rejected documents to a file, one per line: reason, data stream, id and
 * document. The file's size is limited. Documents that do not fit or cannot be written are only
 * counted; their data is still in the run's folder.
 *
 * <p>Used by one thread at a time.
 */
final class DeadLetterFile {
  private static final Logger LOG = LoggerFactory.getLogger(DeadLetterFile.class);
  private static final String NAME = "elasticsearch-refused.ndjson";
  private static final long MAX_BYTES = 64L << 20;

  private final Optional<Path> file;
  private long written;
  private boolean writeFailed;

  /**
   * Creates the writer.
   *
   * @param folder the run's folder; if empty, nothing is written
   */
  DeadLetterFile(Optional<Path> folder) {
    this.file = folder.map(place -> place.resolve(NAME));
  }

  void keep(Document document, String reason) {
    if (file.isEmpty() || writeFailed || written > MAX_BYTES) {
      return;
    }
    String line =
        JsonNodeFactory.instance
                .objectNode()
                .put("reason", reason)
                .put("stream", document.stream())
                .put("id", document.id())
                .put("document", document.body())
            + "\n";
    byte[] bytes = line.getBytes(StandardCharsets.UTF_8);
    try {
      Files.write(file.get(), bytes, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
      written += bytes.length;
    } catch (IOException e) {
      writeFailed = true;
      LOG.warn("cannot write {}; rejected documents will be counted but not saved", file.get(), e);
    }
  }
}
