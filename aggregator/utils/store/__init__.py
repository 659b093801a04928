"""The key-value store that every index provides, and the leases that are built on it."""
