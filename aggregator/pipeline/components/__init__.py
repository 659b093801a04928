"""What connects a run to Scrapy: the item processor, the base class of stages, the settings, the log and the stats."""
