"""How long a test waits for something that is certain to happen."""

WAIT_LIMIT_S = 600  # only a hang reaches it, even on a very busy machine; pytest's limit for a whole test is higher
