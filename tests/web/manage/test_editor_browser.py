"""Finding the editor's page, editing with a colleague, and the status of alerts, in a real browser."""

from datetime import timedelta

import pytest
from playwright.sync_api import Browser, expect

from aggregator.index import Index
from aggregator.operations.health import check_health
from aggregator.operations.health.disk import DiskForecast
from tests.support.browser import PHONE, KeyboardUser, open_page
from tests.support.job_history import record_job_run
from tests.support.watches import make_outlet_story
from tests.support.web import NOW, add_stories

pytestmark = pytest.mark.usefixtures("small_gazetteer")
INTRO, NOTE = "Your line at the top", "Your line under this item"


def test_an_editor_lands_on_the_draft_and_can_reach_it_from_other_pages(
    keyboard: KeyboardUser, site: str, index: Index
) -> None:
    page = keyboard.page
    page.goto(f"{site}/watches")
    keyboard.sign_in(index, "review")
    expect(page.get_by_role("heading", level=1)).to_contain_text("Draft digest")
    keyboard.press("link", "People")
    expect(page.get_by_role("link", name="Sign in").or_(page.get_by_role("link", name="Watches"))).to_have_count(0)
    keyboard.snapshot()
    keyboard.press("link", "Next digest")
    expect(page.get_by_role("heading", level=1)).to_contain_text("Draft digest")


def test_two_editors_keep_each_others_changes_and_see_a_conflict(
    keyboard: KeyboardUser, chromium: Browser, site: str, index: Index
) -> None:
    ada = keyboard
    with open_page(chromium, java_script_enabled=False) as page:
        bo = KeyboardUser(page)
        for user, name in ((ada, "ada"), (bo, "bo")):
            user.page.goto(f"{site}/editor")
            user.sign_in(index, "review", name=name)
            user.page.locator("summary", has_text="Headline and note").press("Enter")
        bo.type(NOTE, "Checked by Bo")
        bo.activate(bo.page.locator(":focus"))
        ada.page.get_by_role("radio", name="port tells").check()
        ada.type(INTRO, "From Ada")
        ada.press("button", "Up : dock")
        expect(ada.page.locator("article", has=ada.page.get_by_role("heading", name="port"))).to_contain_text("by Bo")
        expect(ada.page.get_by_label(INTRO)).to_have_value("From Ada")

    # The browser logs the status of a conflict as an error, which would fail `open_page`.
    with chromium.new_context(java_script_enabled=False) as context:
        cy = KeyboardUser(context.new_page(), ada.snapshots)
        cy.page.goto(f"{site}/editor")
        cy.sign_in(index, "review", name="cy")
        ada.page.get_by_label(INTRO).fill("From Ada, again")
        ada.press("button", "Save the line")
        cy.page.get_by_label(INTRO).fill("From Cy")
        cy.press("button", "Save the line")
        expect(cy.page.get_by_text("Another editor wrote “From Ada, again”")).to_be_visible()
        expect(cy.page.get_by_label(INTRO)).to_have_value("From Cy")
        cy.snapshot()
        cy.press("button", "Save the line")
    ada.page.reload()
    expect(ada.page.get_by_label(INTRO)).to_have_value("From Cy")


@pytest.mark.parametrize("has_scripts", [False, True])
def test_the_page_stays_at_the_same_place_after_up_and_drop(
    chromium: Browser, site: str, index: Index, has_scripts: bool
) -> None:
    add_stories(index, [make_outlet_story(f"outlet{number}") for number in range(6)])
    with open_page(chromium, java_script_enabled=has_scripts, viewport=PHONE) as page:
        user = KeyboardUser(page)
        page.goto(f"{site}/editor")
        user.sign_in(index, "review")
        ids = [item.get_attribute("id") for item in page.locator("article").all()]
        moved, below = page.locator(f"#{ids[5]}"), page.locator(f"#{ids[4]}")
        for label, item in (("Up", moved), ("Drop", below)):
            button = moved.get_by_role("button", name=label).first
            button.focus()
            before = moved.bounding_box()
            user.activate(button)
            expect(item.get_by_role("heading")).to_be_in_viewport()
            after = item.bounding_box()
            assert before
            assert after
            if has_scripts:
                assert after["y"] == pytest.approx(before["y"], abs=2)


def test_enter_in_the_address_field_sends_no_test(keyboard: KeyboardUser, site: str, index: Index) -> None:
    keyboard.page.goto(f"{site}/editor")
    keyboard.sign_in(index, "review")
    keyboard.type("Send a test to", "readers@example.org")
    keyboard.activate(keyboard.page.locator(":focus"))
    expect(keyboard.page.get_by_text("No test was sent")).to_be_visible()
    expect(keyboard.page.get_by_label("Send a test to")).to_have_value("readers@example.org")
    expect(keyboard.page.get_by_text("A test was sent")).to_have_count(0)


def test_only_editors_see_that_the_disk_fills_up(keyboard: KeyboardUser, site: str, index: Index) -> None:
    check_health(index, NOW.now, disk=DiskForecast("/srv", 9 << 30, 900 << 20, 10))
    warning = keyboard.page.get_by_role("region", name="Disk space")
    keyboard.page.goto(f"{site}/editor")
    expect(warning).to_have_count(0)
    keyboard.sign_in(index, "review")
    expect(warning).to_contain_text("10 days left")
    check_health(index, NOW.now, disk=DiskForecast("/srv", 9 << 30, 0, None))
    keyboard.page.reload()
    expect(warning).to_have_count(0)


def test_the_list_of_watches_says_whether_alerts_are_going_out(keyboard: KeyboardUser, site: str, index: Index) -> None:
    page = keyboard.page
    status = page.get_by_role("region", name="Status of alerts")
    page.goto(f"{site}/watches")
    keyboard.sign_in(index, "watch")
    expect(status).to_contain_text("Alerts are not going out")
    for age, failed, alerts, digest in (
        (timedelta(days=2), False, "Alerts are overdue", "The digest is overdue"),
        (timedelta(minutes=4), True, "The last check for alerts failed", "The last digest job failed"),
        (timedelta(minutes=3), False, "Last check for alerts: 3 minutes ago", "21 November 2026, 06:00"),
    ):
        for job in ("alerts", "digest"):
            record_job_run(index, job, NOW.now - age, failed=failed)
        page.reload()
        expect(status).to_contain_text(alerts)
        expect(status).to_contain_text(digest)
        expect(status).not_to_contain_text("Secret Clients")
