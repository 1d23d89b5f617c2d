"""Programs that ops/install-packages can only install with micromamba. A test is skipped without them, but fails in CI."""
import os
import unittest


def require_program(found, name, group):
    if not found:
        outcome = AssertionError if os.environ.get("PAXLEDGER_REQUIRE_PROGRAMS") else unittest.SkipTest
        raise outcome(f"{name} is not installed: install micromamba, and run ops/install-packages {group}")


def needs_program(found, name, group):
    """The same as a decorator of a test method or a test class."""
    def missing(*_):
        require_program(found, name, group)

    def decorate(test):
        if found:
            return test
        if isinstance(test, type):
            test.setUpClass = classmethod(missing)
            return test
        return missing
    return decorate
