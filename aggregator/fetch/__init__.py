"""Downloads URLs politely, within limits of size and time, and only from public addresses."""
