"""The names of languages, and the direction in which they are written."""

# Arabic, Sorani Kurdish, Dhivehi, Persian, Hebrew (with its former code "iw"), Pashto, Sindhi, Uyghur, Urdu and Yiddish
RIGHT_TO_LEFT = frozenset({"ar", "ckb", "dv", "fa", "he", "iw", "ps", "sd", "ug", "ur", "yi"})
_NAMES = {  # by ISO 639-1 code: the English name and the native name
    "ar": ("Arabic", "العربية"),
    "da": ("Danish", "Dansk"),
    "de": ("German", "Deutsch"),
    "en": ("English", "English"),
    "es": ("Spanish", "Español"),
    "fa": ("Persian", "فارسی"),
    "fr": ("French", "Français"),
    "he": ("Hebrew", "עברית"),
    "hi": ("Hindi", "हिन्दी"),
    "it": ("Italian", "Italiano"),
    "ja": ("Japanese", "日本語"),
    "ko": ("Korean", "한국어"),
    "nl": ("Dutch", "Nederlands"),
    "no": ("Norwegian", "Norsk"),
    "pl": ("Polish", "Polski"),
    "pt": ("Portuguese", "Português"),
    "ru": ("Russian", "Русский"),
    "sv": ("Swedish", "Svenska"),
    "tr": ("Turkish", "Türkçe"),
    "uk": ("Ukrainian", "Українська"),
    "zh": ("Chinese", "中文"),
}
_CODES = {name.casefold(): code for code, names in _NAMES.items() for name in names}


def native_name(code: str) -> str:
    """Return the name of a language in that language, or the code if it is unknown."""
    return _NAMES[code][1] if code in _NAMES else code


def english_name(code: str) -> str:
    """Return the English name of a language, or the code if it is unknown."""
    return _NAMES[code][0] if code in _NAMES else code


def is_right_to_left(tag: str) -> bool:
    """Return whether the language of a tag such as "he" or "ar-EG" is written from right to left."""
    code, _, _ = tag.partition("-")
    return code.lower() in RIGHT_TO_LEFT


def language_code(text: str) -> str:
    """Return the code of a language that is given by its code or by a name."""
    return _CODES.get(text.strip().casefold(), text.lower())
