//! Tests for the labs, with one module per lab. `every` and `rules` hold the tests that apply to all labs.

automod::dir!(pub "tests/native/labs");
