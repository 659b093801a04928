"""The values that a spider sets on an item, such as an author from a selector.

`collecting` checks them and moves them to the page, with which they are archived. `applying` puts them into the story
whenever that page is read. `pipeline/selector_check.py` tells a changed selector from an outlet's edit.
"""
