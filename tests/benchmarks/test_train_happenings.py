import sys

import pytest

from benchmarks import train_happenings


def test_training_without_scikit_learn_names_the_extra_to_install(monkeypatch):
    monkeypatch.setitem(sys.modules, "sklearn", None)
    monkeypatch.setattr(sys, "argv", ["train_happenings", "--check"])
    with pytest.raises(SystemExit, match=r"pip install -e '\.\[training\]'"):
        train_happenings.main()
