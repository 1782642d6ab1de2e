package io.orcastrike.probes.internal.threads;

import io.orcastrike.api.internal.Resources;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** What a frame says about its thread. The frames of each role are in {@code roles.txt}. */
enum Role {
  JDK,
  /** The JDK's parking, sockets, strings and collections, which say nothing about their caller. */
  BASIC,
  /** Widespread libraries, for an application that has not named its packages. */
  LIBRARY,
  /** Servers and frameworks that every request passes through. */
  SERVER,
  /** Below it, a server handles a request. */
  DISPATCHER,
  /** Below it, an event loop handles what a server or a client has read. */
  NETTY_READ,
  /** Whatever calls it, such as a filter, only passes the request on. */
  CHAIN,
  /** A servlet filter, which may answer a request itself, as for a login. */
  FILTER,
  /** Its direct caller is an aspect, which only passes the call on. */
  PROCEED,
  /** It writes the result of a handler that has returned. */
  RESPONSE,
  /** From here out to the next {@link #ADVICE}, an aspect and its helpers pass the call on. */
  JOIN_POINT,
  /** It calls an aspect. */
  ADVICE,
  /** It stands between the application and the library method that the application called. */
  PROXY,
  EVENT_LOOP,
  DATA_SOURCE,
  /** A database's driver, which also has threads of its own. */
  DRIVER,
  /** Its thread holds a connection from a pool, unless it waits for one. */
  BORROWED,
  LOGGER,
  /** If a logger waits in it, the queue to the thread that writes the log is full. */
  LOG_QUEUE,
  TRANSACTION,
  BEGINS_TRANSACTION,
  /** It runs only while an outer transaction still has its connection. */
  INSIDE_TRANSACTION,
  /** Above it, a thread runs a task that another has submitted. */
  TASK,
  TAKES_WORK,
  /**
   * No request waits for it: schedules, batch jobs, polls of consumers, acceptors, and Orca itself.
   */
  BACKGROUND,
  /** It passes messages from a broker to the application. */
  LISTENER,
  POOL,
  CARRIER,
  UNMOUNTED,
  PARK,
  SLEEP,
  LOCK,
  /** It takes a lock on the way, but waits for something else. */
  SIGNAL,
  FULL_QUEUE,
  SEMAPHORE,
  SOCKET,
  FILE,
  EXCEPTION;

  private static final Map<Role, Pattern> PATTERNS = read();

  private static Map<Role, Pattern> read() {
    return Pattern.compile("(?m)^(\\w+)((?:\\R .+)+)")
        .matcher(Resources.text("roles.txt", Role.class::getResourceAsStream))
        .results()
        .collect(
            Collectors.toUnmodifiableMap(
                entry -> valueOf(entry.group(1)),
                entry -> Pattern.compile(entry.group(2), Pattern.COMMENTS)));
  }

  boolean matches(String name) {
    return Objects.requireNonNull(PATTERNS.get(this), name()).matcher(name).lookingAt();
  }
}
