"""What the words of a query mean if they are no names: times, topics, titles, instructions and synonyms."""
