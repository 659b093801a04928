"""Lists the sites of a project, checks them, and generates spiders for new ones."""
