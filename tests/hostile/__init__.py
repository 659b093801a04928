"""Tests of the hostile server's routes: each misbehaves in the way that other tests rely on."""
