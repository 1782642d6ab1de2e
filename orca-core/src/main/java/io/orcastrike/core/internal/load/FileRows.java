package io.orcastrike.core.internal.load;

import io.orcastrike.api.Row;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.RandomAccess;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * The rows of a file. It keeps the file's bytes and where each row begins, and reads a row when it
 * is asked for: as objects, millions of rows would take ten times the heap.
 *
 * <p>Immutable.
 */
final class FileRows extends AbstractList<Row> implements RandomAccess {
  private final byte[] text;
  private final int[] begins;
  private final IntFunction<Row> reader;

  /**
   * Takes ownership of the arrays.
   *
   * @param reader parses the row at a byte offset
   */
  FileRows(byte[] text, int[] begins, IntFunction<Row> reader) {
    this.text = text;
    this.begins = begins;
    this.reader = reader;
  }

  @Override
  public Row get(int index) {
    return reader.apply(begins[index]);
  }

  @Override
  public int size() {
    return begins.length;
  }

  /** Returns the number of the line that a byte is in, from 1. */
  static long lineAt(byte[] text, int offset) {
    return 1 + IntStream.range(0, offset).filter(i -> text[i] == '\n').count();
  }

  boolean isOf(byte[] content) {
    return Arrays.equals(text, content);
  }

  /** Returns a hash of the file, the same in every process. */
  int hashOfFile() {
    return Arrays.hashCode(text);
  }
}
