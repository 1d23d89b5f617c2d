"""Generates a history from a seed. It looks at the model to choose requests that are likely to be interesting."""
