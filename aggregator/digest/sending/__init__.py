"""The parts with which a digest is sent: its messages, its recipients, and the logs of what has gone out."""
