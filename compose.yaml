# Everything on one machine: docker compose up -d --build --wait
# Only Elasticsearch, with the program outside: docker compose up -d --wait elasticsearch, and INDEX=http://127.0.0.1:9200/stories
# Security is off: only this machine can reach the ports. A server that others reach needs TLS, an API key and a password.
# Anybody who reaches `serve` can read its pages, unless you set AGGREGATOR_WEB_PRIVATE=true.
# Your settings: a file .env beside this one with AGGREGATOR_CONTACT=… and any other setting of docs/settings.md.
x-aggregator: &aggregator
  build: # each service gets a tag of its own, because builds of the same tag collide; they share all layers
    context: .
    dockerfile: deploy/Dockerfile
  env_file:
    - path: .env
      required: false
  environment:
    AGGREGATOR_INDEX: http://elasticsearch:9200/stories
    AGGREGATOR_BROKER: redis://redis:6379/0
  volumes:
    - var:/project/var # archive, digests, people; each worker writes its own WARC files
  depends_on:
    elasticsearch: {condition: service_healthy}
    redis: {condition: service_healthy}
  read_only: true
  tmpfs: [/tmp]
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  stop_grace_period: 40s # a crawl needs up to 25 s to shut down
  restart: unless-stopped

services:
  elasticsearch:
    image: elasticsearch:9.6.0 # not older than the client in requirements.lock
    environment:
      discovery.type: single-node
      xpack.security.enabled: "false"
      action.auto_create_index: "false" # a write to a wrong name fails instead of creating an index
      ES_JAVA_OPTS: -Xms1g -Xmx1g
    ports:
      - "127.0.0.1:9200:9200"
    volumes:
      - stories:/usr/share/elasticsearch/data
    healthcheck:
      test: curl -fs 'http://127.0.0.1:9200/_cluster/health?wait_for_status=yellow&timeout=5s'
      interval: 5s
      timeout: 10s
      retries: 24
    stop_grace_period: 1m
    restart: unless-stopped

  redis:
    image: redis:8-alpine
    command: [redis-server, --appendonly, "yes"] # the queue survives a restart
    volumes:
      - queue:/data
    healthcheck:
      test: redis-cli ping
      interval: 5s
      timeout: 5s
      retries: 12
    restart: unless-stopped

  worker:
    <<: *aggregator
    command: [worker]
    deploy:
      replicas: 2
    healthcheck: {disable: true}

  beat:
    <<: *aggregator
    command: [beat]
    healthcheck: {disable: true}

  serve:
    <<: *aggregator
    image: aggregator
    command: [serve, --host, 0.0.0.0, --workers, "1"] # for many readers, one for each free core; each takes 400 MiB
    ports:
      - "127.0.0.1:8900:8900"

volumes:
  stories:
  queue:
  var:
