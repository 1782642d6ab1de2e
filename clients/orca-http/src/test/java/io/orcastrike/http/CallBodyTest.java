package io.orcastrike.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.api.UsageException;
import io.orcastrike.http.internal.encoding.FormEncoding;
import io.orcastrike.http.internal.exchange.BodyFiles;
import io.orcastrike.http.internal.exchange.CallBody;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CallBodyTest {
  @TempDir Path folder;

  @Test
  void encodesForm() {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("user", "a b&c");
    fields.put("n", 7);

    assertThat(new String(FormEncoding.of(fields), UTF_8)).isEqualTo("user=a+b%26c&n=7");
    assertThat(new String(FormEncoding.of("ü", "=", "n", 7), UTF_8)).isEqualTo("%C3%BC=%3D&n=7");
    assertThatThrownBy(() -> FormEncoding.of("a", 1, "b"))
        .hasMessage("form fields must be name-value pairs, got 3 arguments");
  }

  @Test
  void multipartBodyMatchesDeclaredLength() throws IOException {
    Path file = Files.writeString(folder.resolve("pic \"1\".txt"), "picture");
    CallBody body =
        Part.multipart(
            "edge",
            List.of(
                Part.field("name", "Jörg"),
                Part.field("meta", "{}".getBytes(UTF_8), "application/json"),
                Part.file("picture", file, "text/plain"),
                Part.file("untyped", file),
                Part.file("raw", "r.bin", new byte[] {1, 2}, "application/octet-stream")),
            new BodyFiles());

    byte[] written = written(body);

    assertThat(new String(written, UTF_8))
        .isEqualTo(
            """
            --edge
            Content-Disposition: form-data; name="name"

            Jörg
            --edge
            Content-Disposition: form-data; name="meta"
            Content-Type: application/json

            {}
            --edge
            Content-Disposition: form-data; name="picture"; filename="pic %221%22.txt"
            Content-Type: text/plain

            picture
            --edge
            Content-Disposition: form-data; name="untyped"; filename="pic %221%22.txt"
            Content-Type: application/octet-stream

            picture
            --edge
            Content-Disposition: form-data; name="raw"; filename="r.bin"
            Content-Type: application/octet-stream

            \u0001\u0002
            --edge--
            """
                .replace("\n", "\r\n"));
    assertThat(body.length()).hasValue(written.length);
    assertThat(written(body)).isEqualTo(written);
  }

  @Test
  void preventsPartInjection() {
    String head = new String(Part.field("a\"\r\nContent-Type: x", "v").head("edge"), UTF_8);

    assertThat(head.lines().toList())
        .containsExactly(
            "--edge", "Content-Disposition: form-data; name=\"a%22%0D%0AContent-Type: x\"", "");
    assertThatThrownBy(() -> Part.file("a", "b", new byte[0], "text/plain\r\nX: y"))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void sendsFileWithItsOriginalSize() throws IOException {
    Path file = Files.writeString(folder.resolve("f"), "0123456789");
    CallBody body = new BodyFiles().find(file);

    Files.writeString(file, "0123456789 and more");
    assertThat(new String(written(body), UTF_8)).isEqualTo("0123456789");
    Files.writeString(file, "0123");
    assertThatThrownBy(() -> written(body))
        .hasMessage("file shrank by 6 bytes while being sent (%s)".formatted(file));
  }

  @Test
  void rejectsAFolderOrMissingFileAsAMistakeInTheTest() {
    for (Path path : List.of(folder, folder.resolve("no"), Path.of("no.json"), Path.of("io"))) {
      assertThatThrownBy(() -> new BodyFiles().find(path))
          .isInstanceOf(UsageException.class)
          .hasMessageContaining("body file \"%s\"", path);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 1_000_000})
  void keepsAFileFromTheTestsJar(int size) throws IOException {
    byte[] content = new byte[size];
    new Random(size).nextBytes(content);
    Path jar = folder.resolve("test.jar");
    try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
      out.putNextEntry(new JarEntry("bodies/a b.bin"));
      out.write(content);
    }

    try (URLClassLoader test = new URLClassLoader(new URL[] {jar.toUri().toURL()}, null)) {
      CallBody body = filesOf(test).find(Path.of("./bodies/a b.bin"));

      assertThat(body.length()).hasValue(size);
      assertThat(written(body)).isEqualTo(content);
      assertThat(written(body)).isEqualTo(content);
      assertThat(body).isInstanceOf(CallBody.Bytes.class);
    }
  }

  @Test
  void readsFilesBeyondTheTotalEachTime() throws IOException {
    byte[] content = new byte[1_000_000];
    Path jar = folder.resolve("test.jar");
    try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
      for (int i = 0; i < 65; i++) {
        out.putNextEntry(new JarEntry(i + ".bin"));
        out.write(content);
      }
    }
    try (URLClassLoader test = new URLClassLoader(new URL[] {jar.toUri().toURL()}, null)) {
      BodyFiles files = filesOf(test);
      List<CallBody> racing =
          IntStream.range(0, 8).parallel().mapToObj(_ -> files.find(Path.of("0.bin"))).toList();
      List<CallBody> others =
          IntStream.range(1, 65).mapToObj(i -> files.find(Path.of(i + ".bin"))).toList();

      assertThat(racing).allSatisfy(each -> assertThat(each).isSameAs(racing.getFirst()));
      assertThat(others.getFirst()).isInstanceOf(CallBody.Bytes.class);
      assertThat(others.getLast()).isInstanceOf(CallBody.File.class);
      assertThat(written(others.getLast())).isEqualTo(content);
    }
  }

  private static BodyFiles filesOf(ClassLoader test) {
    Thread thread = Thread.currentThread();
    ClassLoader before = thread.getContextClassLoader();
    thread.setContextClassLoader(test);
    try {
      return new BodyFiles();
    } finally {
      thread.setContextClassLoader(before);
    }
  }

  private static byte[] written(CallBody body) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    body.writeTo(bytes);
    return bytes.toByteArray();
  }
}
