"""What reviewers see and decide: corrections, moved stories and names that the gazetteer lacks."""
