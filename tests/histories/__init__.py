"""Random histories of an outlet and of our user, against the promises in docs/design.md."""
