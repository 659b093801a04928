"""The stages of the pipeline, one in each file. settings/pipeline.py sets their order."""
