// Suggestions under the search box, as a combobox with a list (WAI-ARIA 1.2). Without this script the box just searches.
"use strict";
(() => {
  const DEBOUNCE_MS = 120, MIN_CHARS = 2, MAX_CHARS = 200;
  const input = document.getElementById("q");
  const list = document.createElement("ul"), status = document.createElement("p");
  const prefix = document.querySelector(".name").pathname.slice(0, -1); // the path prefix of the pages, or empty
  let timer = 0, request = null, active = -1;

  const urlOf = ({ kind, value, text }) => ({
    celebrity: `${prefix}/celebrities/${encodeURIComponent(value)}`,
    event: `${prefix}/clusters/${encodeURIComponent(value)}`,
    site: `${prefix}/search?site=${encodeURIComponent(value)}`,
  })[kind] ?? `${prefix}/search?q=${encodeURIComponent(text)}`;

  const collator = new Intl.Collator("en", { sensitivity: "base", ignorePunctuation: true });

  // If somebody has stories, leave out those whose page would be empty. A name that was typed in full stays.
  // So does a group, because its suggestion doesn't say which of its names was typed.
  const withoutEmptyPages = (suggestions, typed) => {
    if (!suggestions.some(({ kind, has_stories }) => kind === "celebrity" && has_stories)) return suggestions;
    const isTyped = (name) => collator.compare(name, typed) === 0;
    return suggestions.filter(
      ({ kind, text, alias, has_stories }) => has_stories || kind === "group" || isTyped(text) || isTyped(alias),
    );
  };

  const createOption = (suggestion, number) => {
    const item = document.createElement("li"), kind = document.createElement("span");
    item.id = `suggestion-${number}`;
    item.setAttribute("role", "option");
    item.setAttribute("aria-selected", "false");
    item.dataset.url = urlOf(suggestion);
    kind.className = "muted";
    kind.textContent = suggestion.kind === "couple" ? "nickname" : suggestion.kind;  // the two may have split
    item.append(`${suggestion.text} `, kind);
    return item;
  };

  const select = (number) => {
    active = number;
    [...list.children].forEach((item, n) => item.setAttribute("aria-selected", String(n === active)));
    if (active < 0) {
      input.removeAttribute("aria-activedescendant");
    } else {
      input.setAttribute("aria-activedescendant", list.children[active].id);
      list.children[active].scrollIntoView({ block: "nearest" });
    }
  };

  const show = (suggestions) => {
    list.replaceChildren(...suggestions.map(createOption));
    list.hidden = suggestions.length === 0;
    input.setAttribute("aria-expanded", String(!list.hidden));
    status.textContent = list.hidden ? "" : `${suggestions.length} suggestions; use the arrow keys to select suggestion`;
    select(-1);
  };

  const fetchSuggestions = async () => {
    request?.abort();
    const typed = input.value.trim();
    if (typed.length < MIN_CHARS || typed.length > MAX_CHARS) return show([]);
    request = new AbortController();
    try {
      const response = await fetch(`${prefix}/api/v1/suggest?q=${encodeURIComponent(typed)}`, { signal: request.signal });
      const suggestions = response.ok ? (await response.json()).suggestions : [];
      if (document.activeElement === input) show(withoutEmptyPages(suggestions, typed));
    } catch (error) {
      if (error.name !== "AbortError") show([]); // the box still searches
    }
  };

  const close = () => {
    clearTimeout(timer);
    request?.abort();
    show([]);
  };

  const onKeyDown = (event) => {
    const count = list.children.length;
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (step && count) select(((active + 1 + step + count + 1) % (count + 1)) - 1);
    else if (event.key === "Enter" && active >= 0) location.assign(list.children[active].dataset.url);
    else if (event.key === "Escape" && count) close();
    else return;
    event.preventDefault();
  };

  list.id = "suggestions";
  list.hidden = true;
  list.setAttribute("role", "listbox");
  list.setAttribute("aria-label", "Suggestions");
  status.className = "visually-hidden";
  status.setAttribute("role", "status");
  input.setAttribute("role", "combobox");
  input.setAttribute("aria-autocomplete", "list");
  input.setAttribute("aria-expanded", "false");
  input.setAttribute("aria-controls", list.id);
  input.after(list, status);
  input.addEventListener("input", () => {
    clearTimeout(timer);
    timer = setTimeout(fetchSuggestions, DEBOUNCE_MS);
  });
  input.addEventListener("keydown", onKeyDown);
  input.addEventListener("blur", close);
  list.addEventListener("mousedown", (event) => {
    const item = event.target.closest("[role=option]");
    if (!item || event.button !== 0) return;
    event.preventDefault(); // the box keeps the focus, so that the list stays until the next page loads
    location.assign(item.dataset.url);
  });
})();
