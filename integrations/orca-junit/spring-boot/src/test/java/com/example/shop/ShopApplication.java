package com.example.shop;

import java.util.Map;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/** The service under test. */
@SpringBootApplication
@RestController
class ShopApplication {
  @GetMapping("/items/{id}")
  Map<String, Object> item(@PathVariable("id") int id) {
    return Map.of("id", id, "state", "available");
  }
}
