"""Runs histories against a cluster and the model, and shrinks those that fail."""
