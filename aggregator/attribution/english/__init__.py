"""The rules that find credits in English stories."""
