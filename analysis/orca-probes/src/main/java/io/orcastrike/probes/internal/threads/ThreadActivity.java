package io.orcastrike.probes.internal.threads;

import io.orcastrike.probes.internal.profile.Activity;
import io.orcastrike.probes.internal.profile.Peer;
import io.orcastrike.probes.internal.profile.SampledThread;
import io.orcastrike.probes.internal.profile.Site;
import java.util.Optional;
import java.util.stream.Stream;

/** What a thread is doing, as far as its own stack tells. */
record ThreadActivity(Activity kind, String description, String resource, Optional<Peer> peer) {
  ThreadActivity(Activity kind, String description, String resource) {
    this(kind, description, resource, Optional.empty());
  }

  ThreadActivity(Activity kind) {
    this(kind, kind.description(), "");
  }

  /**
   * Describes a thread.
   *
   * @param hikariPool the name of the JVM's pool of that kind
   */
  static ThreadActivity of(DumpedThread thread, String hikariPool) {
    if (thread.isDeadlocked) {
      return new ThreadActivity(Activity.DEADLOCK);
    }
    ThreadActivity activity = innermost(thread, hikariPool);
    if (!thread.stack.has(Role.LOGGER)) {
      return activity;
    }
    if (activity.kind != Activity.RUNNING && thread.stack.has(Role.LOG_QUEUE)) {
      return new ThreadActivity(
          Activity.LOGGING,
          "waiting for room in " + SampledThread.LOG_QUEUE,
          SampledThread.LOG_QUEUE);
    }
    String detail = activity.kind == Activity.RUNNING ? "" : ", " + activity.description;
    return new ThreadActivity(Activity.LOGGING, "logging" + detail, "the log");
  }

  private static ThreadActivity innermost(DumpedThread thread, String hikariPool) {
    Stack stack = thread.stack;
    if (!thread.monitorType.isEmpty()) {
      return lock(thread.monitorType);
    }
    if (thread.isParked()) {
      return parked(stack, hikariPool);
    }
    // Java 17 writes to a socket with its code for files.
    if (stack.topIs(Role.SOCKET)
        || (stack.topIs(Role.FILE) && stack.insideJdk().has(Role.SOCKET))) {
      return ofPeer(stack).orElse(new ThreadActivity(Activity.SOCKET));
    }
    if (stack.topIs(Role.FILE)) {
      return new ThreadActivity(Activity.FILE);
    }
    return stack.insideJdk().has(Role.EXCEPTION)
        ? new ThreadActivity(Activity.RUNNING, "creating exceptions", "")
        : new ThreadActivity(Activity.RUNNING);
  }

  private static ThreadActivity parked(Stack stack, String hikariPool) {
    Stack jdk = stack.insideJdk();
    Optional<ClassifiedFrame> lock = jdk.first(Role.LOCK);
    // The application's innermost frame may be a pool of its own.
    int inside = Math.min(stack.frames().size(), stack.insideLibraries().frames().size() + 1);
    Optional<ClassifiedFrame> pool = new Stack(stack.frames().subList(0, inside)).first(Role.POOL);
    if (jdk.has(Role.SLEEP) && pool.isEmpty()) { // some pools wait by polling
      return new ThreadActivity(Activity.SLEEP);
    }
    if (lock.isPresent() && !jdk.has(Role.SIGNAL)) {
      return lock(ClassifiedFrame.simpleName(Site.topLevelType(lock.get().location())));
    }
    if (jdk.has(Role.SOCKET)) {
      return ofPeer(stack).orElse(new ThreadActivity(Activity.SOCKET));
    }

    if (pool.isPresent()) {
      return pool(stack, pool.get(), hikariPool);
    }
    if (jdk.has(Role.SEMAPHORE)) {
      return ofPeer(stack)
          .orElse(new ThreadActivity(Activity.PERMIT, "waiting for a Semaphore", ""));
    }
    return ofPeer(stack)
        .orElse(new ThreadActivity(jdk.has(Role.FULL_QUEUE) ? Activity.QUEUE : Activity.THREAD));
  }

  private static ThreadActivity lock(String type) {
    return new ThreadActivity(Activity.LOCK, "waiting for a lock (" + type + ")", type);
  }

  private static ThreadActivity pool(Stack stack, ClassifiedFrame pool, String hikariPool) {
    boolean isDatabase = stack.insideLibraries().has(Role.DATA_SOURCE);
    String name =
        Stream.of(ClassifiedFrame.simpleName(pool.location().type()).split("\\$"))
            .filter(part -> part.contains("Pool"))
            .findFirst()
            .map(type -> type.equals(RequestThreads.HIKARI) ? hikariPool : type)
            .orElse("a pool");
    String connection =
        pool.peer().equals(Optional.of(Peer.HTTP)) ? "an HTTP connection" : "a connection";
    return new ThreadActivity(
        isDatabase ? Activity.POOL : Activity.PERMIT,
        "waiting for %s from %s"
            .formatted(
                isDatabase || pool.location().label().contains("Conn") ? connection : "an object",
                name),
        name);
  }

  private static Optional<ThreadActivity> ofPeer(Stack stack) {
    return stack.insideLibraries().frames().stream()
        .flatMap(frame -> frame.peer().stream())
        .findFirst()
        .map(
            peer ->
                new ThreadActivity(
                    peer.activity(), peer.description(), peer.resource(), Optional.of(peer)));
  }
}
