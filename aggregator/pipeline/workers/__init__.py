"""The worker processes that extract stories from pages."""
