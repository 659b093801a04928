"""The jobs other than crawls, and the summaries of what a job has done."""
