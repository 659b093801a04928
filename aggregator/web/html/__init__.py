"""The routes of the HTML pages, and the code that renders them."""
