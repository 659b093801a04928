"""The stages that take a fetched page into Elasticsearch or the embedded index, one in each file.

Scrapy runs three item pipelines: `archive`, `read` and `index`. `read` runs the other stages in a worker process:
`extract`, `date`, `kind`, `people`, `attribution`, `claims` and `dedupe`. settings/pipeline.py sets both orders.
"""
