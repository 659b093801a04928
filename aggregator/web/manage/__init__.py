"""The pages on which signed-in users change shared things, downloads of digests, and the links in our mails."""

from fastapi import APIRouter

from aggregator.web.manage import downloads, editor, layout, recipients, sign_in, unsubscribe, watches

router = APIRouter(include_in_schema=False)
# The recipients come before the editor, which would read "/editor/recipients" as a day.
for _module in (layout, sign_in, unsubscribe, watches, recipients, downloads, editor):
    router.include_router(_module.router)
