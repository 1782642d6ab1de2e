# Not covered, and updated by hand:
# - .ci/applications, whose libraries are old on purpose;
# - the Maven wrapper, the templates of orca new, and versions in the docs;
# - benchmarks/peers, whose versions the published figures name;
# - distribution/image/Dockerfile, whose base is an argument, and which names one Debian release's packages.
version: 2
updates:
  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
    groups:
      actions:
        patterns: ["*"]

  - package-ecosystem: maven
    directories: [/, /.ci/consumer]
    schedule:
      interval: monthly
    # Each new major version gets a pull request of its own.
    groups:
      plugins:
        patterns: ["*-plugin", "com.google.errorprone:*", "com.uber.nullaway:*"]
        update-types: [minor, patch]
      libraries:
        patterns: ["*"]
        update-types: [minor, patch]
    # An entry with only a name would also hold back security updates.
    ignore:
      # Client 8 works with servers 8 and 9.
      - dependency-name: co.elastic.clients:elasticsearch-java
        update-types: ["version-update:semver-major"]
      # An extension that is built with JUnit 5 runs on 5 and 6.
      - dependency-name: "org.junit*"
        update-types: ["version-update:semver-major"]
      # Spring Boot 3 and 4 are both tested. Reject updates to the boot-3 modules, which test the oldest supported versions.
      - dependency-name: "org.springframework.boot:*"
        update-types: ["version-update:semver-major"]
      # Tests name old versions on purpose. Orca's own comes from jackson-bom.
      - dependency-name: "com.fasterxml.jackson.core:*"
        update-types: ["version-update:semver-major", "version-update:semver-minor", "version-update:semver-patch"]

      # These follow the library that brings them: the Elasticsearch client, gRPC, Micrometer, Maven and Kafka.
      - dependency-name: org.elasticsearch.client:elasticsearch-rest-client
        update-types: ["version-update:semver-major", "version-update:semver-minor", "version-update:semver-patch"]
      - dependency-name: "com.google.protobuf:*"
        update-types: ["version-update:semver-major", "version-update:semver-minor", "version-update:semver-patch"]
      - dependency-name: "io.prometheus:*"
        update-types: ["version-update:semver-major", "version-update:semver-minor", "version-update:semver-patch"]
      - dependency-name: "org.apache.maven:*"
        update-types: ["version-update:semver-major", "version-update:semver-minor"]
      - dependency-name: org.codehaus.plexus:plexus-utils
        update-types: ["version-update:semver-major"]
      - dependency-name: "org.scala-lang:*"
        update-types: ["version-update:semver-major"]
