"""What each crawl did, and the status of each site that follows from it."""
