"""The download handler, and the middlewares that repair and classify its responses."""
