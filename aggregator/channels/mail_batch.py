"""Carries several mails over one connection, because providers limit the number of logins."""

import smtplib
from contextlib import suppress
from dataclasses import dataclass


@dataclass
class MailBatch:
    """Keeps the connection open until the outermost `with` block ends. depth: the number of open blocks."""

    connection: smtplib.SMTP | None = None
    depth: int = 0

    def __enter__(self) -> None:
        self.depth += 1

    def __exit__(self, *_: object) -> None:
        self.depth -= 1
        if not self.depth:
            self.disconnect()

    def disconnect(self) -> None:
        connection, self.connection = self.connection, None
        if connection:
            with suppress(OSError):  # an accepted mail is sent even if QUIT fails
                connection.quit()
            connection.close()
