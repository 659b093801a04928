"""A wire story, an edited copy of it, and an independent report of the same event."""

WIRE_TEXT = (
    "Odalys Merrowick opened her third bakery in Port Ambrel on Monday, and half of the town came to see it. "
    "The actress, 35, cut a ribbon of blue silk while the harbour band played the tune that made her famous. "
    '"I have wanted an oven of this size since I was nine," Merrowick told the crowd, which had waited since dawn. '
    "The bakery stands where the old customs house was, and it employs 14 people from the quarter. "
    "Her husband, the boat builder Tavian Brightwater, made the counter from the deck of a ferry that sank in 1987. "
    "Prices begin at two crowns for a roll, and on Fridays the bread of the day before is given away. "
    "A spokesman for the town said that the opening had gone well, and that the queue had reached the lighthouse. "
    "Merrowick begins to film the second season of The Salt Road in January, and will bake on Sundays until then."
)
EDITED_WIRE_TEXT = (
    "Film star Odalys Merrowick opened a third bakery in Port Ambrel on Monday, and half of the town turned up. "
    "The actress, 35, cut a ribbon of blue silk while a harbour band played the tune that made her famous. "
    '"I have wanted an oven of this size since I was nine," she told the crowd, which had been waiting since dawn. '
    "The bakery stands where the old customs house used to be, and employs 14 people from the quarter. "
    "Her husband, boat builder Tavian Brightwater, made the counter from the deck of a ferry that sank in 1987. "
    "Prices start at two crowns for a roll. "
    "Merrowick begins to film the second season of The Salt Road in January, and will bake on Sundays until then."
)
INDEPENDENT_TEXT = (
    "There was a queue right up to the lighthouse in Port Ambrel this week, and all because of bread. "
    "Odalys Merrowick, the star of The Salt Road, has a new shop there, her third so far, in what was once the "
    "customs house. Guests were treated to music from the harbour band, and to a short speech by Merrowick, 35, in "
    "which she spoke of her childhood dream of owning an enormous oven. Tavian Brightwater, to whom she is married, "
    "built the counter out of ship's timber, parts of a ferry lost in 1987. The shop has 14 on its staff. "
    "Filming of the new season starts after New Year, so fans have some weeks to be served by the actress in person."
)
