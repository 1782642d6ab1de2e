package io.orcastrike.samples.embedded;

import io.orcastrike.api.InvalidPlanException;
import io.orcastrike.api.ParameterException;
import io.orcastrike.spi.TestNotFoundException;
import java.util.concurrent.RejectedExecutionException;
import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.RestControllerAdvice;

/** Returns Orca's error messages to the client when a request is rejected. */
@RestControllerAdvice
final class Refusals {

  @ExceptionHandler({
    TestNotFoundException.class,
    InvalidPlanException.class,
    ParameterException.class,
    IllegalArgumentException.class
  })
  ProblemDetail badRequest(Exception e) {
    return problem(HttpStatus.BAD_REQUEST, e);
  }

  @ExceptionHandler(RejectedExecutionException.class)
  ProblemDetail tooMany(RejectedExecutionException e) {
    return problem(HttpStatus.TOO_MANY_REQUESTS, e);
  }

  private static ProblemDetail problem(HttpStatus status, Exception e) {
    return ProblemDetail.forStatusAndDetail(status, String.valueOf(e.getMessage()));
  }
}
