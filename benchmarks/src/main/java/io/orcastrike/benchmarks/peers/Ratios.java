package io.orcastrike.benchmarks.peers;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The answers to a survey as a table in Markdown: each peer's CPU time for each kind of work, and
 * Orca's as a multiple of the others'. A ratio is the median of the ratios within each round.
 *
 * <p>Used by one thread.
 */
final class Ratios {
  private static final String ORCA = "orca";

  /** Compiling is shown if it adds more than this share to a time, or changes a ratio by it. */
  private static final double NOTABLE = 0.1;

  /** Receives each figure as it is added. */
  @FunctionalInterface
  interface Listener {
    void added(String row, Peer peer, int round, CpuTime time);
  }

  private record Cell(String row, String peer) {}

  private final List<Peer> peers;
  private final Listener listener;
  private final Map<String, Map<String, List<CpuTime>>> rows = new LinkedHashMap<>();
  private final Map<Cell, String> failures = new LinkedHashMap<>();

  Ratios(List<Peer> peers, Listener listener) {
    this.peers =
        peers.stream().sorted(Comparator.comparing(peer -> !peer.name().equals(ORCA))).toList();
    this.listener = listener;
  }

  /** Adds a peer's next round. */
  void add(String row, Peer peer, CpuTime time) {
    List<CpuTime> rounds = row(row).computeIfAbsent(peer.name(), _ -> new ArrayList<>());
    rounds.add(time);
    listener.added(row, peer, rounds.size(), time);
  }

  /** Withholds a peer's figure and its ratios, since it did not do the work. */
  void fail(String row, Peer peer, String why) {
    row(row);
    failures.putIfAbsent(
        new Cell(row, peer.name()), "%s, %s: %s".formatted(peer.title(), row, why));
  }

  List<String> failures() {
    return List.copyOf(failures.values());
  }

  String text() {
    List<Peer> others = peers.stream().filter(peer -> !peer.name().equals(ORCA)).toList();
    List<String> titles = new ArrayList<>();
    peers.forEach(peer -> titles.add(peer.title()));
    others.forEach(peer -> titles.add("Orca ÷ " + peer.title()));
    StringBuilder text = new StringBuilder(Table.row("", titles));
    text.append("|---").append("|--:".repeat(titles.size())).append("|\n");
    for (String row : rows.keySet()) {
      List<String> cells = new ArrayList<>();
      peers.forEach(peer -> cells.add(time(new Cell(row, peer.name()))));
      others.forEach(peer -> cells.add(ratio(new Cell(row, ORCA), new Cell(row, peer.name()))));
      text.append(Table.row(row, cells));
    }
    return text.toString();
  }

  private String time(Cell cell) {
    if (failures.containsKey(cell)) {
      return "failed";
    }
    Figures figures = new Figures();
    for (CpuTime time : rounds(cell)) {
      figures.add(cell.peer, "running", time.running());
      figures.add(cell.peer, "compiling", time.compiling());
    }
    double running = figures.median(cell.peer, "running");
    double compiling = figures.median(cell.peer, "compiling");
    return Figures.number(running)
        + (compiling > NOTABLE * running ? " + " + Figures.number(compiling) : "");
  }

  private String ratio(Cell orca, Cell other) {
    List<CpuTime> ours = rounds(orca);
    List<CpuTime> theirs = rounds(other);
    Figures ratios = new Figures();
    for (int i = 0; i < Math.min(ours.size(), theirs.size()); i++) {
      ratios.add(other.peer, "running", ours.get(i).running() / theirs.get(i).running());
      ratios.add(other.peer, "total", ours.get(i).total() / theirs.get(i).total());
    }
    double total = ratios.median(other.peer, "total");
    boolean differs = Math.abs(total / ratios.median(other.peer, "running") - 1) > NOTABLE;
    return ratios.cell(other.peer, "running")
        + (differs ? "; with compiling " + Figures.number(total) : "");
  }

  private List<CpuTime> rounds(Cell cell) {
    return failures.containsKey(cell)
        ? List.of()
        : row(cell.row).getOrDefault(cell.peer, List.of());
  }

  private Map<String, List<CpuTime>> row(String row) {
    return rows.computeIfAbsent(row, _ -> new HashMap<>());
  }
}
