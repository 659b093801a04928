"""The spiders: `NewsSpider`, which all sites share, and one file for each site."""
