package io.orcastrike.http;

import java.util.List;
import java.util.stream.Collectors;

/** A check that the status is one of these. */
record StatusCheck(List<Integer> expected) implements HttpCheck {
  @Override
  public String name() {
    return expected.stream()
        .map(String::valueOf)
        .collect(Collectors.joining(" or ", "status ", ""));
  }

  @Override
  public boolean passes(Response response) {
    return expected.contains(response.status());
  }

  @Override
  public String found(Response response) {
    return "was " + response.status();
  }
}
