"""`crawl --since`, which fetches a site's past. docs/history.md is the guide, and docs/limits.md has its limits.

`backfill.py` chooses the sources. `paged_lists.py` and `sitemap_tree.py` walk through them, with `lists.py` to download
each list and `periods.py` to date it by its URL. `pages.py` fetches the stories, in turns (`turn_taker.py`).

A backfill keeps no state of its own. The links of one list are in memory, and the page log says which pages we have.
"""
