"""Turns the OpenAPI document into source code."""
