"""The tests. Their folders mirror those of the program."""

import os
import sys

# The tests start hundreds of processes. Without cached bytecode, each would spend most of its time compiling.
os.environ.pop("PYTHONDONTWRITEBYTECODE", None)
sys.dont_write_bytecode = False
