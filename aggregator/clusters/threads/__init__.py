"""Threads: the events of one running story, such as a court case or a divorce."""
