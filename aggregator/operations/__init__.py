"""Looks after an installation: its sites, jobs, health, backups, imports, corrections and takedowns."""
