"""What a digest consists of, as data: the edition, its items, and the parts from which it is printed."""
