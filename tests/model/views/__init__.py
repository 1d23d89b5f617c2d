"""Each view reads one part of the API for one ledger, and compares it with the model."""
