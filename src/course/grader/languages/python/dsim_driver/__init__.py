"""Runs a solution for the tests. docs/learning/languages.md describes how they talk to each other."""
