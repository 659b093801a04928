"""The commands that run the scheduler, its jobs and the servers."""
