"""A clustering baseline, run in a separate environment: `python centroids.py STORIES OUT` (both JSON Lines).

Single-pass clustering on scikit-learn's TF-IDF: a story joins the nearest centroid, or starts a cluster if none is
close enough. IDF is computed on all stories in advance. Writes {threshold, id, cluster} for several thresholds.
"""

import json
import sys
from pathlib import Path

import numpy as np
from sklearn.feature_extraction.text import TfidfVectorizer

THRESHOLDS = (0.2, 0.25, 0.3, 0.35, 0.4, 0.45)


def main() -> None:
    """Cluster the stories."""
    stories = [json.loads(line) for line in Path(sys.argv[1]).read_text().splitlines()]
    texts = [f"{story['title']} {story['title']} {story['title']} {story['text']}" for story in stories]
    rows = TfidfVectorizer(sublinear_tf=True, stop_words="english").fit_transform(texts)
    similarities = (rows @ rows.T).toarray()
    with Path(sys.argv[2]).open("w") as out:
        for threshold in THRESHOLDS:
            for story, cluster in zip(stories, assign_clusters(similarities, threshold), strict=True):
                out.write(json.dumps({"threshold": threshold, "id": story["id"], "cluster": str(cluster)}) + "\n")


def assign_clusters(similarities: np.ndarray, threshold: float) -> list[int]:
    """Return the cluster of each story. Similarity to a centroid is derived from the pairwise cosine similarities."""
    sums = np.zeros_like(similarities)  # per cluster: the summed similarity of its stories to each story
    squared_norms = np.zeros(len(similarities))  # of the sum of each cluster's vectors
    clusters: list[int] = []
    cluster_count = 0
    for index, row in enumerate(similarities):
        to_centroids = sums[:cluster_count, index] / np.sqrt(squared_norms[:cluster_count])
        best = int(np.argmax(to_centroids)) if cluster_count else -1
        if best < 0 or to_centroids[best] < threshold:
            best, cluster_count = cluster_count, cluster_count + 1
        squared_norms[best] += 2 * sums[best, index] + row[index]
        sums[best] += row
        clusters.append(best)
    return clusters


if __name__ == "__main__":
    main()
