"""Random cases of everything that the program says in its own voice, for somebody else to grade."""
