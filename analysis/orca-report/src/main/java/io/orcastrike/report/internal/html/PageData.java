package io.orcastrike.report.internal.html;

import io.orcastrike.report.internal.chart.ChartPoint;
import io.orcastrike.report.internal.chart.ChartTimeline;
import io.orcastrike.report.internal.chart.HeatMap;
import io.orcastrike.report.internal.chart.Lanes;
import io.orcastrike.report.internal.chart.PackedTimeSeries;
import io.orcastrike.report.internal.format.HtmlWriter;
import io.orcastrike.report.internal.table.StepRow;
import io.orcastrike.result.Profile;
import io.orcastrike.result.RunReport;
import io.orcastrike.shaded.jackson.core.JsonFactory;
import io.orcastrike.shaded.jackson.core.JsonGenerator;
import io.orcastrike.shaded.jackson.core.SerializableString;
import io.orcastrike.shaded.jackson.core.io.CharacterEscapes;
import io.orcastrike.shaded.jackson.core.json.JsonWriteFeature;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Base64;
import java.util.List;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The data for the page's scripts, as JSON that is safe to embed in HTML. It cannot close a script
 * element or open a comment.
 */
final class PageData {
  private static final JsonFactory JSON =
      JsonFactory.builder().enable(JsonWriteFeature.ESCAPE_NON_ASCII).build();

  private final StringWriter text = new StringWriter();
  private final JsonGenerator json;

  private PageData() throws IOException {
    this.json = JSON.createGenerator(text).setCharacterEscapes(new HtmlEscapes());
  }

  /** Returns the full data of a run. */
  static String of(RunReport report) {
    List<StepRow> rows = StepRow.of(report.measured());
    ChartTimeline timeline = ChartMarks.timeline(report);
    return write(
        rows,
        PackedTimeSeries.of(rows, report),
        timeline.moments(),
        timeline.marks(),
        Lanes.of(report),
        report.profiles());
  }

  /** Returns the data to overlay on another run's page, without a timeline. */
  static String ofEarlier(RunReport report) {
    List<StepRow> rows = StepRow.of(report.measured());
    return write(
        rows,
        PackedTimeSeries.whole(rows, report.elapsed()),
        List.of(),
        List.of(),
        Lanes.NONE,
        List.of());
  }

  /** Returns the JSON from which the page draws its charts. */
  static String write(
      List<StepRow> rows,
      PackedTimeSeries timeSeries,
      List<ChartPoint> moments,
      List<ChartTimeline.Mark> marks,
      Lanes lanes,
      List<Profile> profiles) {
    try {
      PageData data = new PageData();
      try (JsonGenerator json = data.json) {
        json.writeStartObject();
        data.writeRows(rows);
        data.writeTimeSeries(timeSeries);
        data.writeTime(moments);
        data.writeHeat(HeatMap.of(moments));
        data.writeMarks(marks);
        data.writeLanes(lanes);
        FlameData.write(json, profiles);
        json.writeEndObject();
      }
      return data.text.toString();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write JSON to memory", e);
    }
  }

  private void writeRows(List<StepRow> rows) throws IOException {
    json.writeArrayFieldStart("rows");
    for (StepRow row : rows) {
      json.writeStartObject();
      json.writeStringField("scenario", HtmlWriter.brief(row.scenario()));
      json.writeStringField("kind", row.stats().kind().name());
      json.writeStringField("step", HtmlWriter.brief(row.name()));
      json.writeBooleanField("isRequests", row.isRequests());
      json.writeEndObject();
    }
    json.writeEndArray();
  }

  private void writeTimeSeries(PackedTimeSeries timeSeries) throws IOException {
    json.writeObjectFieldStart("grid");
    writeNumbers("from", timeSeries.grid(), PackedTimeSeries.Piece::fromSecond);
    writeNumbers("to", timeSeries.grid(), PackedTimeSeries.Piece::toSecond);
    json.writeEndObject();
    json.writeArrayFieldStart("series");
    for (String series : timeSeries.series()) {
      json.writeString(series);
    }
    json.writeEndArray();
  }

  private void writeTime(List<ChartPoint> all) throws IOException {
    json.writeObjectFieldStart("time");
    writeNumbers("from", all, ChartPoint::fromSecond);
    writeNumbers("to", all, ChartPoint::toSecond);
    writeNumbers("target", all, moment -> moment.interval().dueIterations());
    writeNumbers("started", all, moment -> moment.interval().startedIterations());
    writeNumbers("succeeded", all, moment -> moment.interval().succeededRequests());
    writeNumbers("failed", all, moment -> moment.interval().failedRequests());
    writeNumbers("failedIterations", all, moment -> moment.interval().failedIterations());
    writeNumbers("dropped", all, moment -> moment.interval().droppedIterations());
    writeNumbers("users", all, moment -> moment.interval().users());
    writeNumbers("p50", all, moment -> moment.percentiles().p50());
    writeNumbers("p95", all, moment -> moment.percentiles().p95());
    writeNumbers("p99", all, moment -> moment.percentiles().p99());
    writeNumbers("p100", all, moment -> moment.percentiles().max());

    json.writeEndObject();
  }

  /** Writes counts, seconds, or times in microseconds, which are null where nothing ended. */
  private <T> void writeNumbers(String name, List<T> all, ToLongFunction<T> number)
      throws IOException {
    json.writeArrayFieldStart(name);
    for (T item : all) {
      long value = number.applyAsLong(item);
      if (value < 0) {
        json.writeNull();
      } else {
        json.writeNumber(value);
      }
    }
    json.writeEndArray();
  }

  private void writeHeat(HeatMap map) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    map.columns().forEach(column -> column.buckets().write(bytes));
    json.writeObjectFieldStart("heat");
    writeNumbers("from", map.columns(), HeatMap.Column::fromSecond);
    writeNumbers("to", map.columns(), HeatMap.Column::toSecond);
    json.writeNumberField("lowest", map.lowest());
    json.writeNumberField("highest", map.highest());
    json.writeNumberField("most", map.max());
    json.writeStringField("columns", Base64.getEncoder().encodeToString(bytes.toByteArray()));
    json.writeEndObject();
  }

  private void writeMarks(List<ChartTimeline.Mark> marks) throws IOException {
    json.writeArrayFieldStart("marks");
    for (ChartTimeline.Mark mark : marks) {
      json.writeStartObject();
      json.writeNumberField("at", mark.second());
      json.writeNumberField("to", mark.toSecond());
      json.writeStringField("ink", mark.ink().word());
      json.writeStringField("label", HtmlWriter.brief(mark.label()));
      json.writeEndObject();
    }
    json.writeEndArray();
  }

  private void writeLanes(Lanes lanes) throws IOException {
    json.writeObjectFieldStart("lanes");
    json.writeNumberField("step", lanes.step());
    json.writeNumberField("open", lanes.open());
    json.writeNumberField("omitted", lanes.omitted());
    json.writeArrayFieldStart("all");
    for (Lanes.Lane lane : lanes.all()) {
      json.writeStartObject();
      json.writeStringField("id", lane.id());
      json.writeStringField("title", HtmlWriter.brief(lane.title()));
      json.writeStringField("source", HtmlWriter.brief(lane.metric().source()));
      json.writeStringField("name", HtmlWriter.brief(lane.metric().name()));
      json.writeBooleanField("isDelay", lane.metric().kind().isDelay());
      json.writeBooleanField("isShare", lane.isShare());
      json.writeStringField("unit", lane.unit());
      json.writeStringField("peak", lane.peak());
      writeValues(lanes.values(lane));
      json.writeEndObject();
    }
    json.writeEndArray();
    json.writeEndObject();
  }

  /** Writes values with four digits, or null where there is none. */
  private void writeValues(double[] values) throws IOException {
    json.writeArrayFieldStart("values");
    for (double value : values) {
      if (Double.isFinite(value)) {
        json.writeNumber(new BigDecimal(value, new MathContext(4)));
      } else {
        json.writeNull();
      }
    }
    json.writeEndArray();
  }

  /** Escapes characters that are special in HTML. */
  private static final class HtmlEscapes extends CharacterEscapes {
    private static final long serialVersionUID = 1L;

    @Override
    public int[] getEscapeCodesForAscii() {
      int[] codes = CharacterEscapes.standardAsciiEscapesForJSON();
      for (char character : new char[] {'<', '>', '&', '\''}) {
        codes[character] = CharacterEscapes.ESCAPE_STANDARD;
      }
      return codes;
    }

    @Override
    public @Nullable SerializableString getEscapeSequence(int character) {
      return null;
    }
  }
}
