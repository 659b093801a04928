"""The scorers of people, events and search. Each is a command, and works on any data in its format."""
