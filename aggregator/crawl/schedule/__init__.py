"""The scheduler: decides when crawls and other jobs are due, and runs them."""
