package io.orcastrike.samples.diagnosis;

/** What is wrong with the box office. */
enum Fault {
  NONE,
  /** The connection pool has 2 connections instead of 20. */
  POOL,
  /** The audit log is flushed while its lock is held. */
  LOCK,
  /** A cache leaves almost nothing of the heap. */
  HEAP,
  /** Each ticket's code is derived with far too many rounds. */
  CPU,
  /** The payment service takes a second to answer. */
  DOWNSTREAM
}
