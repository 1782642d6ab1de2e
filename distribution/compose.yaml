# A swarm on one machine: a Redis, a shop to load, any number of drones, and a leader for each run.
#
#   distribution/image/build orca
#   docker compose --file distribution/compose.yaml up --detach --scale drone=3
#   docker compose --file distribution/compose.yaml run --rm leader /opt/orca/samples/shop.jar --quorum 3 --param target=http://target:8080
#
# With Elasticsearch and Kibana, which take 3 GB more: --profile elastic. See docs/operating/containers.md.

x-orca: &orca
  image: ${ORCA_IMAGE:-orca}
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  tmpfs: ["/tmp:exec"] # the native TLS library is unpacked there
  mem_limit: 512m

services:
  redis:
    image: redis:7.2-alpine
    command: [redis-server, --save, "", --appendonly, "no", --protected-mode, "no"] # nothing is stored, and nobody else comes in
    user: "999:1000"
    read_only: true
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    tmpfs: [/data]
    mem_limit: 256m
    restart: unless-stopped
    healthcheck:
      test: [CMD, redis-cli, ping]
      interval: 5s
      timeout: 3s
      retries: 3

  # The shop of the samples. Arguments such as latency=20ms or stall=2s behind the address make it misbehave.
  target:
    <<: *orca
    entrypoint: [java, -cp, "/opt/orca/lib/*", io.orcastrike.samples.shop.ShopTarget]
    command: ["0.0.0.0:8080"]
    restart: unless-stopped
    healthcheck:
      test: [CMD, bash, -c, "</dev/tcp/127.0.0.1/8080"]
      interval: 5s
      timeout: 3s
      retries: 3

  drone:
    <<: *orca
    command: [drone, --on, "redis://redis:6379", --allow, /opt/orca/samples]
    environment:
      ORCA_JVM_PER_RUN: "yes" # so that nothing a test leaves behind reaches the next run
      ORCA_DRONE_OPTIONS: # such as: --allow com.acme
      ORCA_JAVA_OPTS:
    stop_grace_period: 15s # it hands over what it has measured, which takes 8 s at most
    restart: unless-stopped
    depends_on:
      redis:
        condition: service_healthy

  # Not brought up, but run: each run is a container of its own, which leaves its results in the volume "runs".
  leader:
    <<: *orca
    profiles: [leader]
    entrypoint: [/opt/orca/entrypoint, lead, --on, "redis://redis:6379"]
    command: [--help]
    environment:
      ORCA_SINK: # such as: elasticsearch:http://elasticsearch:9200
      ORCA_JAVA_OPTS:
    volumes:
      - runs:/runs
    mem_limit: 1g
    depends_on:
      redis:
        condition: service_healthy

  # For a machine of one's own: no passwords, and Kibana is reached from this machine only.
  elasticsearch:
    profiles: [elastic]
    image: docker.elastic.co/elasticsearch/elasticsearch:${ELASTIC_VERSION:-9.5.3}
    environment:
      discovery.type: single-node
      xpack.security.enabled: "false"
      ES_JAVA_OPTS: -Xms512m -Xmx512m
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    volumes:
      - elasticsearch:/usr/share/elasticsearch/data
    mem_limit: 1g
    healthcheck:
      test: [CMD, curl, --fail, --silent, "http://localhost:9200/_cluster/health?wait_for_status=yellow&timeout=2s"]
      interval: 5s
      timeout: 5s
      retries: 30

  kibana:
    profiles: [elastic]
    image: docker.elastic.co/kibana/kibana:${ELASTIC_VERSION:-9.5.3}
    environment:
      ELASTICSEARCH_HOSTS: http://elasticsearch:9200
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    ports:
      - "127.0.0.1:5601:5601"
    mem_limit: 2g # the least that Elastic recommends; with 1 GB, Kibana 9.4 can run out of heap as it starts
    depends_on:
      elasticsearch:
        condition: service_healthy
    healthcheck:
      test: [CMD, curl, --fail, --silent, --output, /dev/null, "http://localhost:5601/api/status"]
      interval: 5s
      timeout: 5s
      retries: 60

  templates:
    <<: *orca
    profiles: [elastic]
    command: [es, setup, "http://elasticsearch:9200"]
    depends_on:
      elasticsearch:
        condition: service_healthy

  dashboards:
    <<: *orca
    profiles: [elastic]
    command: [kibana, install, "http://kibana:5601"]
    depends_on:
      kibana:
        condition: service_healthy
      templates:
        condition: service_completed_successfully

volumes:
  runs:
  elasticsearch:
