"""The service layer that the web application and the Python interface share."""
