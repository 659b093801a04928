"""Fits a logistic regression with scikit-learn, in a separate environment: `python weights.py ROWS.json OUT.json`.

ROWS: {names, rows: [[number]], stories: [bool], weights: [number], folds: [int]}. Writes {bias, weights: {name:
number}, held_out: [score]}, the last in log odds, from a model fitted without the row's fold.
"""

import json
import sys
from pathlib import Path

import numpy as np
from sklearn.linear_model import LogisticRegression

STRENGTH = 0.1  # the inverse of the penalty; .03 to .3 score about the same in cross-validation


def main() -> None:
    """Fit one model per fold, and one on all rows."""
    task = json.loads(Path(sys.argv[1]).read_text())
    rows, stories = np.array(task["rows"], float), np.array(task["stories"])
    weights, folds = np.array(task["weights"]), np.array(task["folds"])
    means, deviations = rows.mean(axis=0), rows.std(axis=0) + 1e-9
    scaled = (rows - means) / deviations
    held_out = np.zeros(len(stories))
    for fold in sorted(set(task["folds"])):
        is_training = folds != fold
        model = LogisticRegression(C=STRENGTH, max_iter=1000).fit(
            scaled[is_training], stories[is_training], weights[is_training]
        )
        held_out[~is_training] = model.decision_function(scaled[~is_training])
    model = LogisticRegression(C=STRENGTH, max_iter=1000).fit(scaled, stories, weights)
    coefficients = model.coef_[0] / deviations
    result = {
        "bias": float(model.intercept_[0] - coefficients @ means),
        "weights": dict(zip(task["names"], map(float, coefficients), strict=True)),
        "held_out": held_out.tolist(),
    }
    Path(sys.argv[2]).write_text(json.dumps(result))


if __name__ == "__main__":
    main()
