"""The daily job, which writes the missing digests and sends those that are due."""
