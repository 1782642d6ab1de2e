/** Pins a virtual thread when it reads a byte. Unlike a monitor, an initializer still does so. */
class Pinner {
  public static void main(String[] arguments) throws Exception {
    System.out.println("ready");
    System.in.read();
    Thread.startVirtualThread(Pinner::quote).join();
    System.in.read();
  }

  static void quote() {
    System.out.println(Rates.TODAY);
  }
}

class Rates {
  static final int TODAY = fetch();

  static int fetch() {
    java.util.concurrent.locks.LockSupport.parkNanos(200_000_000);
    return 1;
  }
}
