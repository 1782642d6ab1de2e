package io.orcastrike.core.internal.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class JournalFileTest {
  @TempDir Path folder;

  /** Reads entries as the next leader will: length, checksum, bytes. */
  private static List<byte[]> entries(Path file) throws IOException {
    ByteBuffer content = ByteBuffer.wrap(Files.readAllBytes(file));
    List<byte[]> entries = new ArrayList<>();
    while (content.hasRemaining()) {
      byte[] entry = new byte[content.getInt()];
      int expected = content.getInt();
      content.get(entry);
      CRC32C checksum = new CRC32C();
      checksum.update(entry);
      assertThat((int) checksum.getValue()).isEqualTo(expected);
      entries.add(entry);
    }
    return entries;
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void reportsPathWhenDiskIsFull() throws Exception {
    try (JournalFile journal = JournalFile.open(Path.of("/dev/full"))) {
      assertThatThrownBy(() -> journal.append(new byte[1]))
          .isInstanceOf(FileSystemException.class)
          .hasMessage("/dev: No space left on device");
    }
  }

  @Test
  void roundTripsEntries() throws IOException {
    Path file = folder.resolve("journal");
    byte[] large = new byte[256 * 1024];
    large[7] = 7;
    try (JournalFile journal = JournalFile.create(file)) {
      journal.append(new byte[1]);
      journal.append(new byte[] {1, 2, 3});
      journal.append(large);
      journal.sync();
      assertThat(entries(file)).containsExactly(new byte[1], new byte[] {1, 2, 3}, large);
      journal.append(new byte[] {4});
      journal.sync();
    }
    assertThat(entries(file)).hasSize(4).endsWith(new byte[] {4});
  }

  @Test
  void refusesToOverwriteExistingJournal() throws IOException {
    Path file = Files.writeString(folder.resolve("journal"), "of another run");
    assertThatThrownBy(() -> JournalFile.create(file))
        .isInstanceOf(IOException.class)
        .hasMessageContaining(file.toString());
    assertThat(file).hasContent("of another run");
  }

  @Test
  void holdsExclusiveLockWhileOpen() throws IOException {
    Path file = folder.resolve("journal");
    try (JournalFile journal = JournalFile.create(file);
        FileChannel other = open(journal, file)) {
      assertThatThrownBy(other::tryLock).isInstanceOf(OverlappingFileLockException.class);
    }
  }

  @Test
  void releasesLockOnClose() throws IOException {
    Path file = folder.resolve("journal");
    JournalFile journal = JournalFile.create(file);
    journal.close();
    try (FileChannel other = open(journal, file)) {
      assertThat(other.tryLock()).isNotNull();
    }
  }

  private static FileChannel open(JournalFile unused, Path file) throws IOException {
    return FileChannel.open(file, StandardOpenOption.WRITE);
  }

  @Test
  void rejectsWritesAfterClose() throws IOException {
    JournalFile journal = JournalFile.create(folder.resolve("journal"));
    journal.append(new byte[] {1});
    journal.close();
    assertThatThrownBy(() -> journal.append(new byte[] {1})).isInstanceOf(IOException.class);
    assertThatThrownBy(journal::sync).isInstanceOf(IOException.class);
  }

  @Test
  void leavesContentUnlockedForReaders() throws IOException {
    Path file = folder.resolve("journal");
    try (JournalFile journal = JournalFile.create(file);
        FileChannel other = open(journal, file)) {
      assertThat(other.tryLock(0, 1L << 50, false)).isNotNull();
    }
  }

  @Test
  void endsAtZeros() throws IOException {
    Path file = folder.resolve("journal");
    try (JournalFile journal = JournalFile.create(file)) {
      journal.append(new byte[] {1});
    }
    Files.write(file, new byte[4096], StandardOpenOption.APPEND);

    try (JournalFile journal = JournalFile.open(file)) {
      assertThat(journal.next()).containsExactly(1);
      assertThat(journal.next()).isNull();
    }
  }
}
