"""The journal of a user's changes to the gazetteer, and the operations that it records."""
