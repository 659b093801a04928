// Rewrites times in the reader's time zone. Without this script, they are in the zone of the site.
// The fields of a format are those of web/html/times.py.
const timeParts = new Intl.DateTimeFormat("en-US", {
  weekday: "long", day: "numeric", month: "long", year: "numeric", hour: "2-digit", minute: "2-digit", hourCycle: "h23", timeZoneName: "short",
});
const formatTime = (format, when) => {
  const fields = Object.fromEntries(timeParts.formatToParts(when).map(({ type, value }) => [type, value]));
  Object.assign(fields, { short_weekday: fields.weekday.slice(0, 3), clock: `${fields.hour}:${fields.minute}`, zone: fields.timeZoneName });
  return format.replace(/\{(\w+)\}/g, (_, name) => fields[name]);
};
for (const time of document.querySelectorAll("time[data-format]")) {
  const when = new Date(time.dateTime);
  time.textContent = formatTime(time.dataset.format, when);
  time.title = formatTime("{weekday}, {day} {month} {year}, {clock} {zone}", when);
}
