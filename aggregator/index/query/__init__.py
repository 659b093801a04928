"""The query language, the query tree that both backends compile, and the text analysis that they share."""
