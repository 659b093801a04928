# The program in a container: docker build -f deploy/Dockerfile -t aggregator .
# docs/containers.md explains how to run it: as an unprivileged user, on a read-only root, with a volume at /project/var.
ARG PYTHON=3.15

FROM python:${PYTHON}-slim AS build
ENV PIP_DISABLE_PIP_VERSION_CHECK=1
WORKDIR /source
RUN python -m venv /opt/aggregator
# Install the locked dependencies first: they rarely change, so this layer stays cached.
COPY requirements.lock deploy/opensearch.lock ./
RUN /opt/aggregator/bin/pip install --no-cache-dir --no-deps --require-hashes --only-binary :all: \
    -r requirements.lock -r opensearch.lock
COPY pyproject.toml README.md LICENSE scrapy.cfg ./
COPY settings settings
COPY pipelines pipelines
COPY aggregator aggregator
RUN /opt/aggregator/bin/pip install --no-cache-dir --no-deps --no-build-isolation .
# Build the gazetteer cache now, so that a container with an empty volume doesn't have to.
WORKDIR /
RUN XDG_CACHE_HOME=/opt/aggregator/cache /opt/aggregator/bin/python -c "from aggregator.people import load; load()" \
    && chmod -R a+rX /opt/aggregator/cache

FROM python:${PYTHON}-slim
# tini is process 1: it passes signals on, and collects the processes that a killed job leaves behind.
# hadolint ignore=DL3008
RUN apt-get update && apt-get install --yes --no-install-recommends tini && rm -rf /var/lib/apt/lists/* \
    && groupadd --gid 10001 aggregator \
    && useradd --uid 10001 --gid 10001 --no-create-home --home-dir /nonexistent --shell /usr/sbin/nologin aggregator \
    && install --directory --owner=10001 --group=10001 /project \
    && install --directory --owner=10001 --group=10001 --mode=750 /project/var
COPY --from=build /opt/aggregator /opt/aggregator
# Only /project/var and /tmp need to be writable. The MALLOC variables lower the peak memory of a crawl.
ENV PATH=/opt/aggregator/bin:$PATH \
    PYTHONDONTWRITEBYTECODE=1 \
    PYTHONUNBUFFERED=1 \
    MALLOC_ARENA_MAX=2 \
    MALLOC_MMAP_THRESHOLD_=262144 \
    XDG_CACHE_HOME=/opt/aggregator/cache \
    AGGREGATOR_LOG_STYLE=json \
    AGGREGATOR_PEOPLE_FILE=var/people/people.toml
WORKDIR /project
VOLUME ["/project/var"]
USER 10001:10001
EXPOSE 8900
# Checks the default command. Run other commands with --no-healthcheck.
HEALTHCHECK --interval=30s --timeout=5s --start-period=30s --retries=3 \
    CMD ["python", "-c", "from urllib.request import urlopen; urlopen('http://127.0.0.1:8900/healthz', timeout=4)"]
ENTRYPOINT ["/usr/bin/tini", "--", "aggregator"]
CMD ["serve", "--host", "0.0.0.0"]
