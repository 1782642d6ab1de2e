package io.orcastrike.http;

import java.util.List;

/**
 * What a client sets for each of its calls.
 *
 * @param json converts objects to JSON and back
 * @param continues whether a call that fails returns a response instead of throwing
 * @param resources whether every HTML page loads its resources
 */
record CallDefaults(
    JsonCodec json,
    List<HttpCheck> checks,
    List<HttpCheck> requirements,
    boolean continues,
    boolean resources) {}
