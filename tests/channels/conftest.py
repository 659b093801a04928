from tests.support.mail import mailbox
from tests.support.webhooks import hook

__all__ = ["hook", "mailbox"]  # fixtures
