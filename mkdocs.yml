site_name: celebrity-aggregator
site_description: Crawls celebrity news, groups it into events, and searches it by celebrity.
site_dir: build/docs
exclude_docs: |
  *.py
  __pycache__/

theme:
  name: material
  font: false  # web fonts would be loaded from another host
  icon:
    logo: material/newspaper-variant-outline
  palette:
    - media: "(prefers-color-scheme)"
      toggle: {icon: material/brightness-auto, name: Switch to light mode}
    - media: "(prefers-color-scheme: light)"
      scheme: default
      primary: black
      toggle: {icon: material/brightness-7, name: Switch to dark mode}
    - media: "(prefers-color-scheme: dark)"
      scheme: slate
      primary: black
      toggle: {icon: material/brightness-4, name: Follow the system}
  features:
    - navigation.tabs
    - navigation.sections
    - navigation.footer
    - search.highlight

extra_css:
  - site.css

markdown_extensions:
  - pymdownx.superfences
  - toc:
      permalink: true

# With --strict, each of these warnings fails the build.
validation:
  absolute_links: warn
  anchors: warn

# tests/test_documented.py checks that every page is listed.
nav:
  - Getting started:
      - Overview: index.md
      - tutorial.md
      - troubleshooting.md
      - glossary.md
  - For editors:
      - Reading the news:
          - web.md
          - query.md
          - clusters.md
          - happenings.md
      - Checking a story:
          - claims.md
          - coverage.md
          - revisions.md
      - Alerts and newsletters:
          - watch.md
          - digest.md
          - browser.md
          - report.md
      - Fixing mistakes:
          - corrections.md
          - people.md
  - For operators:
      - Crawling:
          - sites.md
          - javascript.md
          - history.md
      - Running a server:
          - serving.md
          - schedule.md
          - delivery.md
          - mail.md
          - monitoring.md
          - operations.md
          - containers.md
          - upgrading.md
      - Storage:
          - indexes.md
          - elasticsearch.md
          - scale.md
  - For programmers:
      - python.md
      - api.md
      - scrapy.md
      - reading.md
      - mcp.md
  - Reference:
      - cli.md
      - settings.md
      - formats.md
      - query-reference.md
      - people-reference.md
      - limits.md
      - metrics.md
      - web-reference.md
      - api-reference.md
      - sites-reference.md
      - scrapy-reference.md
      - elasticsearch-reference.md
      - elasticsearch-fields.md
      - upgrading-older.md
      - python-reference.md
  - Internals:
      - design.md
      - internals/crawling.md
      - internals/backfill.md
      - internals/extraction.md
      - internals/people.md
      - internals/labels.md
      - internals/caveats.md
      - internals/posts.md
      - internals/backups.md
      - internals/grouping.md
      - internals/ranking.md
      - internals/messages.md
      - internals/indexes.md
      - internals/pages.md
      - internals/server.md
      - internals/scheduler.md
      - why.md
      - internals/assumptions.md
      - benchmarks.md
