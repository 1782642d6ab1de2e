package com.example.portal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quarkus.test.junit.QuarkusTest;
import org.junit.jupiter.api.Test;

/** In a test, Quarkus also puts its own Maven Resolver on the class path. */
@QuarkusTest
class PortalTest {
  @Test
  void leadsRunFromCoordinates() throws Exception {
    assertEquals(0, new Portal().run());
  }
}
