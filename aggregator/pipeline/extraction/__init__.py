"""Runs READ_STAGES on one page, which is the work of a worker process."""
