package io.orcastrike.benchmarks.diagnosis.faults;

/** A business method in which a fault can be planted. */
public enum Site {
  DESCRIBE("Catalog.describe", 0.5),
  PRICE("Catalog.price", 1),
  FIND_SEAT("Tickets.findSeat", 1),
  RESERVE("Billing.reserve", 0.5),
  CHARGE("Billing.charge", 0.5),
  ISSUE("Tickets.issue", 0.5),
  RENDER("Printer.render", 0.5),
  SEND("Mailer.send", 0.5),
  SETTLE("Accounting.settle", 0);

  private final String method;
  private final double traffic;

  Site(String method, double traffic) {
    this.method = method;
    this.traffic = traffic;
  }

  /** Returns those that run on the thread of a request. */
  public static Site[] ofRequests() {
    return new Site[] {DESCRIBE, PRICE, FIND_SEAT, RESERVE, CHARGE, ISSUE};
  }

  /** Returns the share of all requests that pass through it. */
  public double traffic() {
    return traffic;
  }

  /** Returns its name in a finding, such as {@code Billing.reserve}. */
  @Override
  public String toString() {
    return method;
  }
}
