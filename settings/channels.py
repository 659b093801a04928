"""The mail server and webhooks that deliver alerts and digests."""

# The SMTP server, as `smtp://HOST:587` (requires STARTTLS) or `smtps://HOST:465`. `plain://HOST:25` does not use TLS,
# so the password is only sent if the server is on this machine.
MAIL_SERVER = ""
MAIL_USER = ""  # SMTP user name. If empty, no authentication is attempted.
MAIL_PASSWORD = ""  # SMTP password. Prefer the environment variable to this file.
# A command that prints an OAuth 2 access token, which replaces the password. It runs without a shell.
MAIL_TOKEN_COMMAND = ""
MAIL_TOKEN_FILE = ""  # A file with an OAuth 2 access token, which another program keeps current.
MAIL_FROM = ""  # Sender address. Without WEB_ADDRESS, requests to unsubscribe go here.
MAIL_CA_CERTS = ""  # CA bundle for verifying the mail server. If empty, the system's certificates are used.
# A mail address that is entered in the browser gets no alerts or digests until its owner confirms it. Addresses in
# these domains, such as your company's, need no confirmation.
MAIL_TRUSTED_DOMAINS: tuple[str, ...] = ()
# Webhooks with a private address or with plain HTTP are blocked, except on the hosts (`host:port`) listed here.
WEBHOOK_PRIVATE_HOSTS: tuple[str, ...] = ()
