"""Coverage reports: how much was written about some people in a period, by whom, and about what."""

from aggregator.watch.report.building import build_report
from aggregator.watch.report.compared_periods import last_seven_days, parse_report_period
from aggregator.watch.report.rendering import ReportMail, render_html, render_text, report_mail
from aggregator.watch.report.sections import CoverageReport
from aggregator.watch.report.workbook import report_workbook

__all__ = [
    "CoverageReport",
    "ReportMail",
    "build_report",
    "last_seven_days",
    "parse_report_period",
    "render_html",
    "render_text",
    "report_mail",
    "report_workbook",
]
