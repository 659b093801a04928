"""Times every route, public page, tool of MCP and daily command, and compares two versions of the program."""
