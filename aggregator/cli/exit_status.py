"""The exit statuses of commands. Typer adds 2, for a usage error."""

ERROR = 1  # the command could not do its work
NEEDS_ATTENTION = 3  # the command finished, but a site, a channel, a job or a line of input failed
INTERRUPTED = 130  # after Ctrl-C; a shell then skips the next command
