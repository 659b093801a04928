"""Compares the speed of two versions of the program, which take turns on the same real news."""
