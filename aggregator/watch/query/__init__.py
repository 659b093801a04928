"""The query of a watch: parsing it, describing it, and finding out whom it asks for."""
