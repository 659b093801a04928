"""The stages that take a fetched page into Elasticsearch or the embedded index, one in each file.

Scrapy runs three item pipelines, and settings/pipeline.py sets their order and that of the smaller stages:

1. `archive` saves the page as it was fetched.
2. `read` makes a story of it, with these stages in a worker process: `extract` (trafilatura), `date` (dateparser),
   `kind`, `people`, `attribution`, `claims` and `dedupe`.
3. `index` stores the story. Stored stories are then grouped into duplicates, events and threads, as `dedupe` explains.

Each file names the steps that it hands on to the package `aggregator`, and where each of them begins.
"""
