package io.orcastrike.report.internal.answer;

import io.orcastrike.result.ErrorKey;
import io.orcastrike.result.RunReport;
import java.util.List;

/**
 * Names the kind of an error by its status, or else by its type. A result keeps a status only as a
 * number, so that is read as a code of gRPC or WebSocket only if the run has used that protocol.
 */
record FailureKinds(boolean hasGrpc, boolean hasWebSocket) {
  /** By number. */
  private static final List<String> GRPC_CODES =
      List.of(
          """
          OK CANCELLED UNKNOWN INVALID_ARGUMENT DEADLINE_EXCEEDED NOT_FOUND ALREADY_EXISTS
          PERMISSION_DENIED RESOURCE_EXHAUSTED FAILED_PRECONDITION ABORTED OUT_OF_RANGE
          UNIMPLEMENTED INTERNAL UNAVAILABLE DATA_LOSS UNAUTHENTICATED
          """
              .split("\\s"));

  /** From 1000 on, as in RFC 6455, section 7.4.1, and IANA's registry. */
  private static final List<String> CLOSE_CODES =
      List.of(
          """
          normal closure,going away,protocol error,unsupported data,reserved,no code,abnormal closure
          invalid data,policy violation,message too big,missing extension,internal error
          service restart,try again later,bad gateway,TLS handshake
          """
              .split("[,\\n]"));

  static FailureKinds of(RunReport report) {
    return new FailureKinds(
        report.info().targets().stream().anyMatch(each -> each.startsWith("grpc://")),
        report.connections().stream().anyMatch(each -> each.protocol().equals("websocket")));
  }

  String name(ErrorKey error) {
    int status = error.status();
    if (status == 0
        || (status >= 100 && status < 400)) { // such a response failed for another reason
      return error.type().replaceFirst(".*[.$]", "");
    }
    if (hasWebSocket && status >= 1000 && status < 5000) {
      int index = status - 1000;
      return "close code "
          + status
          + (index < CLOSE_CODES.size() ? " (" + CLOSE_CODES.get(index) + ")" : "");
    }
    return hasGrpc && status > 0 && status < GRPC_CODES.size()
        ? GRPC_CODES.get(status)
        : "status " + status;
  }
}
