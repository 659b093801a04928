"""Two reports of one event, and an unrelated report."""

WEDDING = (
    "Zora Quill married Milo Vance in the lighthouse of Ober on Saturday. Two hundred guests came by boat to the "
    "lighthouse, and the orchestra of Ober played until the morning. The bride wore her grandmother's emerald dress."
)
GUESTS = (
    "By boat came the guests to the lighthouse of Ober, where Milo Vance and Zora Quill were married. An orchestra "
    "played for two hundred people, and an emerald dress was what the bride had chosen for the wedding."
)
BAKERY = (
    "Ida Umber has opened a bakery in Harbour Street. Rye loaves are sold from five in the morning, and the ovens "
    "were built by her brother, who was a potter before. The first customers queued for an hour in the rain."
)
