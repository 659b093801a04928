"""Statistics on the stories of an index: counts over time, trending people, companions and typical words."""
